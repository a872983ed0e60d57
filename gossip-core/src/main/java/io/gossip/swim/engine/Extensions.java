package io.gossip.swim.engine;

import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.LastingData;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The extensions of one engine. They are called in the order in which they were added, but get
 * packets in the reverse order.
 */
final class Extensions {

  final List<LastingData> lasting = new ArrayList<>();

  private Extension[] all = {};

  void add(Extension extension) {
    all = Arrays.copyOf(all, all.length + 1);
    all[all.length - 1] = extension;
    if (extension instanceof LastingData data) {
      lasting.add(data);
    }
  }

  @Nullable Extension ownerOf(Message message) {
    for (Extension each : all) {
      if (each.handles(message)) {
        return each;
      }
    }
    return null;
  }

  void packet(long now, Peer sender, List<Message> messages) {
    for (int i = all.length - 1; i >= 0; i--) {
      if (handlesAny(all[i], messages)) {
        all[i].packet(now, sender, messages);
      }
    }
  }

  void addToPing(Consumer<Message> ping) {
    for (Extension each : all) {
      each.addToPing(ping);
    }
  }

  void paused(long now, long nanos) {
    for (Extension each : all) {
      each.paused(now, nanos);
    }
  }

  /** Calls a method of each, such as {@link Extension#settle}. */
  void tell(ObjLongConsumer<Extension> method, long now) {
    for (Extension each : all) {
      method.accept(each, now);
    }
  }

  boolean delayLeave(long now) {
    return Arrays.stream(all).anyMatch(each -> each.delaysLeave(now));
  }

  private static boolean handlesAny(Extension extension, List<Message> messages) {
    for (int i = 0; i < messages.size(); i++) {
      if (extension.handles(messages.get(i))) {
        return true;
      }
    }
    return false;
  }
}
