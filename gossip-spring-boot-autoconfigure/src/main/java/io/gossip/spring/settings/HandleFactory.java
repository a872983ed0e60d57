package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.ObjectBinder;
import io.gossip.spring.settings.binding.SettingValues;
import io.gossip.spring.support.beans.PropertyView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Creates the handles of an application. Settings that a new one does not take are refused. */
final class HandleFactory {

  private final SettingsBinding binding;
  private final ObjectBinder binder;

  HandleFactory(SettingsBinding binding) {
    this.binding = binding;
    this.binder = new ObjectBinder(binding.application);
  }

  /** Returns the handle, or throws a {@link BindException} that no setting is to blame for. */
  <T> SettingsHandle<T> handle(ConfigurationPropertyName prefix, Class<T> type) {
    BoundHandle<T> known = binding.handles.find(prefix, type);
    if (known != null) {
      return known;
    }
    // The first binding may create beans, such as converters, so it runs outside the lock.
    BindTarget target = BindTarget.ofHandle(binder, prefix, type);
    Map<String, String> values = binding.source.accepted();
    BindTarget.Bound first = tryBinding(() -> target.bindStrictly(binding.view));
    synchronized (binding) {
      known = binding.handles.find(prefix, type);
      if (known != null) {
        return known;
      }
      return first != null && values.equals(binding.source.accepted())
          ? add(target, type, first)
          : addAfterCheck(target, type);
    }
  }

  private <T> BoundHandle<T> addAfterCheck(BindTarget target, Class<T> type) {
    Map<String, String> values = binding.source.accepted();
    Map<String, String> recorded = withRecords(values);
    Set<String> suspects = new HashSet<>(values.keySet());
    suspects.addAll(recorded.keySet()); // a deletion may be to blame
    Map<String, List<ConfigurationPropertyName>> changes = binding.changesOf(target, suspects);
    Set<String> keys = changes.keySet();
    Map<String, String> without = SettingValues.with(values, keys, Map.of());
    if (!target.refusals(binding.view, changes, () -> binding.viewWith(without)).isEmpty()) {
      for (Map<String, String> earlier : List.of(recorded, Map.<String, String>of())) {
        PropertyView view = binding.viewWith(SettingValues.with(values, keys, earlier));
        BindTarget.Bound good = tryBinding(() -> target.bindStrictly(view));
        if (good != null) {
          BoundHandle<T> handle = add(target, type, good);
          binding.change(() -> binding.accepted.goBack(keys, earlier, List.of()));
          binding.afterNewHandle();
          return handle;
        }
      }
    }
    return add(target, type, target.bind(binding.view));
  }

  private <T> BoundHandle<T> add(BindTarget target, Class<T> type, BindTarget.Bound first) {
    return binding.handles.add(type, new BoundHandle<>(target, type, first, this::recover));
  }

  /** A stored value that a callback has refused before must not fail the next start. */
  private boolean recover(BoundHandle<?> handle, Throwable failure) {
    synchronized (binding) {
      Map<String, String> values = binding.source.accepted();
      Map<String, String> recorded = withRecords(values);
      Set<String> keys =
          binding.changesOf(handle.target, SettingValues.differences(values, recorded)).keySet();
      if (keys.isEmpty() || binding.accepted.hasFollowedCluster()) {
        return false;
      }
      List<LateRefusal> late = List.of(binding.refusalBy(handle, failure, keys));
      binding.change(() -> binding.accepted.goBack(keys, recorded, late));
      binding.afterNewHandle();
      return true;
    }
  }

  private Map<String, String> withRecords(Map<String, String> values) {
    return binding.accepted.withRecords(values, binding.accepted.lastGood.refusedKeys());
  }

  private static BindTarget.@Nullable Bound tryBinding(Supplier<BindTarget.Bound> binding) {
    try {
      return binding.get();
    } catch (BindException e) {
      return null;
    }
  }
}
