package io.gossip.spring.settings.inspection;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Finds a singleton that puts something into another bean during the start, which a new instance
 * would lack.
 */
record SetUpCalls(List<CreationCalls> phases) {

  private static final Pattern SETS_UP =
      Pattern.compile("(put|add|set|register|subscribe)(\\p{Lu}.*)?");

  /** Applications add to these lists of a RestTemplate. */
  private static final Set<String> OPEN_LISTS = Set.of("getInterceptors", "getMessageConverters");

  /** Returns the name of such a singleton; {@code null} if there is none. */
  @Nullable String callerOf(String bean, Class<?> type) {
    return phases.stream()
        .flatMap(phase -> phase.callers(bean, call -> setsUp(call, type)).stream())
        .findFirst()
        .orElse(null);
  }

  private static boolean setsUp(MethodCalls.Call call, Class<?> type) {
    boolean isOpenList = OPEN_LISTS.contains(call.method());
    return !call.isField()
        && (isOpenList || SETS_UP.matcher(call.method()).matches())
        && !call.owner().startsWith("java.")
        && ClassUtils.isPresent(call.owner(), type.getClassLoader())
        && call.ownerIn(type.getClassLoader()).isAssignableFrom(type)
        && (isOpenList || FieldAccess.keepsSomething(type, call.method()));
  }
}
