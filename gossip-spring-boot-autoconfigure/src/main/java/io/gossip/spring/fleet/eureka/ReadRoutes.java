package io.gossip.spring.fleet.eureka;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Answers the requests that read. Not thread-safe. */
final class ReadRoutes {
  private final ClusterInstances cluster;
  private final BooleanSupplier isCatchingUp;

  ReadRoutes(ClusterInstances cluster, BooleanSupplier isCatchingUp) {
    this.cluster = cluster;
    this.isCatchingUp = isCatchingUp;
  }

  Reply answer(EurekaRequest request) {
    String why =
        isCatchingUp.getAsBoolean()
            ? "This process was paused. Ask again in a few seconds"
            : cluster.whyIncomplete();
    if (why != null) {
      return Reply.refusal(Outcome.UNAVAILABLE, why);
    }
    Format format = Format.askedIn(request.head().headers());
    String name = request.name();
    if (request.resource().equals("apps") && request.part().isEmpty()) {
      return apps(name, request.id(), format);
    }
    if (name.isEmpty() || !request.id().isEmpty()) {
      return Reply.NOT_FOUND;
    }
    if (request.resource().equals("instances")) {
      return instance(cluster.list.fresh().all(), name, format);
    }
    boolean isSecure = request.resource().equals("svips");
    List<ListedInstance> found =
        cluster.list.recent().all().filter(each -> each.hasVirtualHost(name, isSecure)).toList();
    return Reply.document(format, new InstanceList(found).in(format));
  }

  private Reply apps(String app, String id, Format format) {
    if (app.isEmpty()) {
      return Reply.document(format, cluster.list.recent().in(format));
    }
    if (!id.isEmpty()) {
      return instance(cluster.list.fresh().ofApp(app).stream(), id, format);
    }
    if (app.equals("delta")) {
      return Reply.document(format, format.write(InstanceList::writeDelta));
    }
    List<ListedInstance> instances = cluster.list.recent().ofApp(app);
    return instances.isEmpty()
        ? Reply.NOT_FOUND
        : Reply.document(format, format.write(out -> InstanceList.writeApp(out, instances)));
  }

  private static Reply instance(Stream<ListedInstance> among, String id, Format format) {
    return among
        .filter(each -> each.hasId(id))
        .findFirst()
        .map(found -> Reply.document(format, format.write(found::writeTo)))
        .orElse(Reply.NOT_FOUND);
  }
}
