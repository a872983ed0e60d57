package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.KeyReads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Calls the subscribers of the handles of one context. A value at which one throws is refused, as
 * at a setter, because the same callback would otherwise fail the next start. One thread at a time
 * tells of changed settings.
 */
final class HandleCallbacks {

  private final BoundContext context;
  private final SettingsBinding binding;
  private volatile Map<String, String> told = Map.of();

  HandleCallbacks(BoundContext context, SettingsBinding binding) {
    this.context = context;
    this.binding = binding;
  }

  /** Notes the values with which the beans are created. */
  void createdWith(Map<String, String> values) {
    told = values;
  }

  /** Tells of the settings that have changed since the last call. */
  void settingsChanged() {
    for (String key : tellUntilNothingFails()) {
      binding.tryAlone(key);
      tellUntilNothingFails();
    }
  }

  /** Tells of properties that a refresh has changed, which cannot be refused. */
  void configurationChanged(Set<String> keys) {
    context.handles.forEachAffected(
        KeyReads.ignoredIn(() -> context.affectedBy(keys)), (handle, own) -> attempt(handle));
  }

  /** Returns the keys that have failed only together with others. */
  private Set<String> tellUntilNothingFails() {
    Set<String> together = new TreeSet<>();
    Set<BoundHandle<?>> called = new LinkedHashSet<>();
    while (!told.equals(context.values())) {
      Map<String, String> before = told;
      told = context.values();
      List<LateRefusal> refusals = context.handles.isEmpty() ? List.of() : tell(before, called);
      if (!refusals.isEmpty()) {
        refusals.stream()
            .filter(each -> each.kind() == LateRefusal.Kind.TOGETHER)
            .forEach(each -> together.add(each.key()));
        told = before;
        binding.refuse(refusals);
        binding.onUnplannedChange.run();
      }
    }
    called.forEach(this::attempt); // those that have seen a refused value get the last good one
    return together;
  }

  private List<LateRefusal> tell(Map<String, String> before, Set<BoundHandle<?>> called) {
    List<LateRefusal> refusals = new ArrayList<>();
    context.handles.forEachAffected(
        KeyReads.ignoredIn(() -> context.affectedBy(BoundContext.differences(before, told))),
        (handle, keys) -> {
          called.add(handle);
          keys.removeAll(binding.accepted.refusals().keySet());
          if (keys.isEmpty()) {
            return;
          }
          try {
            handle.calls().forEach(Runnable::run);
          } catch (Throwable e) { // of the application's code
            Set<String> refusedBefore = binding.accepted.lastGood.refusedKeys();
            if (!Collections.disjoint(keys, refusedBefore)) {
              keys.retainAll(refusedBefore); // the others may be good only together
            }
            // Under the handle's own name, the value would be tried again at each binding.
            refusals.addAll(LateRefusal.of(keys, false, handle + ", in a callback", e, before));
          }
        });
    return refusals;
  }

  private void attempt(BoundHandle<?> handle) {
    handle.calls().forEach(call -> context.attempt("A callback of the " + handle, call));
  }
}
