package io.gossip.spring.loadbalancer.grpc;

import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.SynchronizationContext;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Gives one channel the servers of its service, whenever they change. */
final class ServiceResolver extends NameResolver {

  private final String service;
  private final GrpcServers servers;
  private final ChannelAddressees addressees;
  private final SynchronizationContext channel;
  private final Executor blocking;
  private final ScheduledExecutorService timers;
  private final Runnable onChange;

  // These are used only in the channel's synchronization context.
  private @Nullable Listener2 listener;
  private ServerGroups given = ServerGroups.NONE;
  private @Nullable ScheduledHandle nextReading;
  private boolean isReading;
  private boolean readsAgain;

  ServiceResolver(String service, GrpcServers servers, ChannelAddressees addressees, Args args) {
    this.addressees = addressees;
    this.service = service;
    this.servers = servers;
    this.channel = args.getSynchronizationContext();
    this.blocking =
        Objects.requireNonNullElseGet(args.getOffloadExecutor(), ForkJoinPool::commonPool);
    this.timers = args.getScheduledExecutorService();
    this.onChange = () -> channel.execute(this::refresh);
  }

  @Override
  public String getServiceAuthority() {
    return service;
  }

  @Override
  public void start(Listener2 newListener) {
    listener = newListener;
    servers.addListener(onChange);
    refresh();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the channel gets the failure
  public void refresh() {
    if (isReading || listener == null) {
      readsAgain = true;
      return;
    }
    isReading = true;
    readsAgain = false;
    CompletableFuture.completedFuture(servers)
        .thenCompose(
            GrpcServers::whenKnown) // an exception in this method would end the channel for good
        .thenApplyAsync(known -> servers.of(service), blocking)
        .whenComplete((found, failure) -> channel.execute(() -> finish(found, failure)));
  }

  private void finish(GrpcServers.@Nullable Found found, @Nullable Throwable failure) {
    isReading = false;
    Listener2 to = listener;
    if (to == null) {
      return;
    }
    ServerGroups now = found == null ? ServerGroups.NONE : found.groups();
    addressees.set(found == null ? Map.of() : found.addressees());
    if (!now.equals(given)) {
      given = now;
      to.onResult(result(now));
    }
    if (now.versions().isEmpty()) {
      to.onError(
          Status.UNAVAILABLE
              .withCause(failure)
              .withDescription(
                  "No instances available for "
                      + service
                      + ": check that it runs and is UP, and that this node has joined the cluster"));
    }
    if (readsAgain) {
      refresh();
    } else if (found != null
        && found.endSoon()
        && (nextReading == null || !nextReading.isPending())) {
      nextReading = channel.schedule(this::refresh, 1, TimeUnit.SECONDS, timers);
    }
  }

  /**
   * gRPC ignores an empty list, and would go on calling the last server even if that is revoked. So
   * an address that nothing can connect to stands for none.
   */
  private ResolutionResult result(ServerGroups found) {
    List<EquivalentAddressGroup> groups =
        ServerGroups.shuffled(found.versions().values().stream().flatMap(Set::stream));
    if (groups.isEmpty()) {
      groups.add(
          new EquivalentAddressGroup(
              InetSocketAddress.createUnresolved("no instance of " + service, 0)));
    }

    return ResolutionResult.newBuilder()
        .setAddressesOrError(StatusOr.fromValue(groups))
        .setAttributes(Attributes.newBuilder().set(ServerGroups.KEY, found).build())
        .build();
  }

  @Override
  public void shutdown() {
    listener = null;
    servers.removeListener(onChange);
  }
}
