package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.lane.Lane;
import io.gossip.spring.service.Shares;
import io.gossip.spring.service.Split;
import io.grpc.ChannelLogger;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.MetricRecorder;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;

/**
 * The policy {@code round_robin} with lanes and shares. It routes a call to one of the {@link
 * ServerGroups}, each of which has gRPC's own round robin. Runs in the channel's synchronization
 * context.
 */
final class GroupBalancer extends LoadBalancer {

  static final String POLICY = "gossip_round_robin";
  static final String DELEGATE = "round_robin";

  private final Helper channel;
  private final Split.Turn turn = new Split.Turn();
  private final Map<String, Group> versions = new TreeMap<>();
  private final Map<String, Group> lanes = new HashMap<>();
  private Shares shares = Shares.NONE;
  private boolean isUpdating;

  private GroupBalancer(Helper channel) {
    this.channel = channel;
  }

  /** Returns what makes the policy known to gRPC. */
  static LoadBalancerProvider provider() {
    return new Provider();
  }

  @Override
  public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
    ServerGroups groups =
        Objects.requireNonNullElse(
            resolved.getAttributes().get(ServerGroups.KEY), ServerGroups.NONE);
    shares = groups.shares();
    isUpdating = true;
    try {
      update(
          versions,
          groups.versions().isEmpty()
              ? Map.of(Shares.REST, resolved.getAddresses())
              : lists(groups.versions()),
          resolved);
      update(lanes, lists(groups.lanes()), resolved);
    } finally {
      isUpdating = false;
    }
    publish();
    return Status.OK;
  }

  @Override
  public void handleNameResolutionError(Status error) {
    versions.computeIfAbsent(Shares.REST, any -> new Group());
    List.copyOf(versions.values()).forEach(each -> each.balancer.handleNameResolutionError(error));
  }

  @Override
  public void shutdown() {
    Stream.concat(versions.values().stream(), lanes.values().stream()).forEach(Group::end);
  }

  private static Map<String, List<EquivalentAddressGroup>> lists(
      Map<String, Set<InetSocketAddress>> groups) {
    Map<String, List<EquivalentAddressGroup>> lists = new HashMap<>();
    groups.forEach((name, addresses) -> lists.put(name, ServerGroups.shuffled(addresses.stream())));
    return lists;
  }

  private void update(
      Map<String, Group> groups,
      Map<String, List<EquivalentAddressGroup>> wanted,
      ResolvedAddresses resolved) {
    groups.forEach((name, group) -> {
      if (!wanted.containsKey(name)) {
        group.end();
      }
    });
    groups.keySet().retainAll(wanted.keySet());
    wanted.forEach((name, addresses) ->
        groups
            .computeIfAbsent(name, any -> new Group())
            .balancer
            .acceptResolvedAddresses(resolved.toBuilder().setAddresses(addresses).build()));
  }

  private void publish() {
    if (isUpdating) {
      return;
    }
    Map<String, SubchannelPicker> ofLanes = new HashMap<>();
    lanes.forEach((name, group) -> {
      if (group.fitness() != Split.Fitness.GONE) {
        ofLanes.put(name, group.picker);
      }
    });
    Map<String, SubchannelPicker> ofVersions = new TreeMap<>();
    versions.forEach((name, group) -> ofVersions.put(name, group.picker));
    Split<SubchannelPicker> split =
        new Split<>(
            shares, ofVersions, name -> Objects.requireNonNull(versions.get(name)).fitness());
    Group best = Collections.min(versions.values(), Comparator.comparing(Group::fitness));
    channel.updateBalancingState(best.state, new Picker(ofLanes, split, turn));
  }

  private static final class Picker extends SubchannelPicker {

    private final Map<String, SubchannelPicker> lanes;
    private final Split<SubchannelPicker> versions;
    private final Split.Turn turn;

    Picker(Map<String, SubchannelPicker> lanes, Split<SubchannelPicker> versions, Split.Turn turn) {
      this.lanes = lanes;
      this.versions = versions;
      this.turn = turn;
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs call) {
      SubchannelPicker lane =
          lanes.isEmpty() ? null : lanes.get(Lane.named(call.getHeaders().get(GrpcLanes.HEADER)));
      return (lane != null ? lane : versions.next(turn)).pickSubchannel(call);
    }
  }

  /** The round robin of one group. It takes this object for its channel. */
  private final class Group extends Helper {

    final LoadBalancer balancer =
        Objects.requireNonNull(LoadBalancerRegistry.getDefaultRegistry().getProvider(DELEGATE))
            .newLoadBalancer(this);

    ConnectivityState state = ConnectivityState.CONNECTING;
    SubchannelPicker picker = new FixedResultPicker(PickResult.withNoResult());
    private boolean hasEnded;

    Split.Fitness fitness() {
      return switch (state) {
        case READY -> Split.Fitness.WORKS;
        case IDLE, CONNECTING -> Split.Fitness.DOUBTFUL;
        case TRANSIENT_FAILURE, SHUTDOWN -> Split.Fitness.GONE;
      };
    }

    void end() {
      hasEnded = true;
      balancer.shutdown();
    }

    @Override
    public void updateBalancingState(ConnectivityState newState, SubchannelPicker newPicker) {
      state = newState;
      picker = newPicker;
      if (!hasEnded) {
        publish();
      }
    }

    @Override
    public Subchannel createSubchannel(CreateSubchannelArgs arguments) {
      return channel.createSubchannel(arguments);
    }

    @Override
    public ManagedChannel createOobChannel(EquivalentAddressGroup server, String authority) {
      return channel.createOobChannel(server, authority);
    }

    @Override
    public void refreshNameResolution() {
      channel.refreshNameResolution();
    }

    @Override
    public String getAuthority() {
      return channel.getAuthority();
    }

    @Override
    public SynchronizationContext getSynchronizationContext() {
      return channel.getSynchronizationContext();
    }

    @Override
    public ScheduledExecutorService getScheduledExecutorService() {
      return channel.getScheduledExecutorService();
    }

    @Override
    public ChannelLogger getChannelLogger() {
      return channel.getChannelLogger();
    }

    @Override
    public MetricRecorder getMetricRecorder() {
      return channel.getMetricRecorder();
    }

    @Override
    public String getChannelTarget() {
      return channel.getChannelTarget();
    }

    @Override
    public NameResolver.Args getNameResolverArgs() {
      return channel.getNameResolverArgs();
    }
  }

  private static final class Provider extends LoadBalancerProvider {

    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public int getPriority() {
      return 0;
    }

    @Override
    public String getPolicyName() {
      return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(Helper channel) {
      return new GroupBalancer(channel);
    }
  }
}
