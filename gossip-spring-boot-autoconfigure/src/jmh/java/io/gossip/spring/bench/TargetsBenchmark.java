package io.gossip.spring.bench;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.fleet.prometheus.GossipTargetsEndpoint;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import tools.jackson.databind.json.JsonMapper;

/**
 * The answer of {@code /actuator/gossiptargets} for 500 instances with five entries of metadata, as
 * JSON.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 10, time = 1)
public class TargetsBenchmark {

  private GossipTargetsEndpoint endpoint;

  /** Makes up the view. */
  @Setup
  public void start() {
    Member[] fleet = Members.fleet("stock", 500);
    for (String key : List.of("team", "git.commit", "build-time", "owner", "tier")) {
      Arrays.setAll(fleet, i -> Members.with(fleet[i], "meta." + key, "value-" + i));
    }
    Membership view = Members.view(Members.member("self", Map.of()), fleet);
    AtomicLong seconds = new AtomicLong();
    endpoint =
        new GossipTargetsEndpoint(
            () -> view,
            () -> Phase.JOINED,
            (key, value) -> {},
            new GossipServices(() -> view, true),
            () -> false,
            Duration.ZERO,
            FirstWait.usual(() -> Instant.ofEpochSecond(seconds.get())),
            user -> new ShownValues(false, new Sanitizer()));
    endpoint.onResync(view, 0);
    seconds.set(60);
    if (endpoint.targets(null, SecurityContext.NONE).getStatus() != 200) {
      throw new IllegalStateException("the endpoint must answer with its list");
    }
  }

  /** Builds and writes one answer. */
  @Benchmark
  public byte[] answer() {
    return JsonMapper.shared()
        .writeValueAsBytes(endpoint.targets(null, SecurityContext.NONE).getBody());
  }
}
