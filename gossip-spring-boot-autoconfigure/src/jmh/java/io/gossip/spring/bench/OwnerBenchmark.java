package io.gossip.spring.bench;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.owner.KeyOwners;
import io.gossip.spring.owner.OwnershipTable;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The look-up of the owner of a UUID, from the bean on, among instances of different weights. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class OwnerBenchmark {

  @Param({"100", "500"})
  public int instances;

  private final String[] keys = new String[1 << 14];
  private KeyOwners owners;
  private int next;

  /** Makes up the view and the keys. */
  @Setup
  public void start() {
    Member[] fleet = Members.fleet("carts", instances);
    Arrays.setAll(fleet, i -> Members.with(fleet[i], "service.weight", Integer.toString(1 + i)));
    Membership view = Members.view(Members.member("self", Map.of()), fleet);
    owners =
        new OwnershipTable(new GossipServices(() -> view, true), view.self()::id).forApplication();
    Arrays.setAll(keys, i -> UUID.randomUUID().toString());
  }

  /** Finds the owner of the next key. */
  @Benchmark
  public GossipInstance owner() {
    return owners.of("carts").owner(keys[next++ & (keys.length - 1)]).orElseThrow();
  }
}
