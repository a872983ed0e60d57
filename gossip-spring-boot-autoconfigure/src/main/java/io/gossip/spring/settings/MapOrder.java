package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.SettingsSource;
import io.gossip.spring.support.beans.PropertyNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.util.StringUtils;

/**
 * Keeps the entries of a map in the order that they have without settings, and puts new ones last.
 * Spring Boot binds the highest source first, so a setting for the last of some routes would make
 * it the first. It serves one binding.
 */
public final class MapOrder extends AbstractBindHandler {

  /** The keys from code, for each map that has a setting. */
  private final Map<ConfigurationPropertyName, List<Object>> fromCode = new HashMap<>();

  /** Adds this to another handler. */
  public MapOrder(BindHandler parent) {
    super(parent);
  }

  @Override
  public <T> @Nullable Bindable<T> onStart(
      ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
    if (Map.class.isAssignableFrom(target.getType().toClass())
        && namesBelow(name, context, /* ofSettings= */ true).findAny().isPresent()) {
      fromCode.put(name, new ArrayList<>(heldBy(target).keySet()));
    }
    return super.onStart(name, target, context);
  }

  @Override
  public @Nullable Object onSuccess(
      ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
    List<Object> first = fromCode.remove(name);
    if (first != null && result instanceof Map<?, ?> map) {
      Map<String, Integer> places =
          target.getType().asMap().getGeneric(0).toClass().isEnum()
              ? new TreeMap<>(Comparator.comparing(MapOrder::withoutSpelling))
              : new HashMap<>();
      first.forEach(key -> places.putIfAbsent(String.valueOf(key), places.size()));
      int depth = name.getNumberOfElements();
      namesBelow(name, context, /* ofSettings= */ false)
          .forEach(each -> {
            for (int end = depth + 1; end <= each.getNumberOfElements(); end++) {
              places.putIfAbsent(PropertyNames.asWritten(each.chop(end), depth), places.size());
            }
          });
      sort(map, places);
      sort(heldBy(target), places); // which stays if there is no setter
    }
    return super.onSuccess(name, target, context, result);
  }

  private static Stream<ConfigurationPropertyName> namesBelow(
      ConfigurationPropertyName name, BindContext context, boolean ofSettings) {
    return StreamSupport.stream(context.getSources().spliterator(), false)
        .filter(source -> SettingsSource.is(source.getUnderlyingSource()) == ofSettings)
        .flatMap(source ->
            source instanceof IterableConfigurationPropertySource names
                ? names.stream()
                : Stream.empty())
        .filter(name::isAncestorOf);
  }

  private static Map<?, ?> heldBy(Bindable<?> target) {
    Supplier<?> getter = target.getValue();
    try {
      return getter != null && getter.get() instanceof Map<?, ?> map ? map : Map.of();
    } catch (
        RuntimeException e) { // Spring Boot also does without a getter that is missing or throws.
      return Map.of();
    }
  }

  /** Is equal for a constant of an enumeration and its spellings. */
  private static String withoutSpelling(String key) {
    return StringUtils.deleteAny(key, "-_").toLowerCase(Locale.ROOT);
  }

  private static <K, V> void sort(Map<K, V> map, Map<String, Integer> places) {
    List<K> sorted =
        map.keySet().stream()
            .sorted(
                Comparator.comparing(
                    key -> places.getOrDefault(String.valueOf(key), places.size())))
            .toList();
    if (map instanceof LinkedHashMap && !sorted.equals(new ArrayList<>(map.keySet()))) {
      sorted.forEach(key -> map.put(key, map.remove(key)));
    }
  }
}
