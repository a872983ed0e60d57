package io.gossip.swim.detect;

import io.gossip.membership.Member;
import io.gossip.sim.RecordingOutput;
import io.gossip.swim.Sharing;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;

/** A kernel and a failure detector without the rest of the engine. Nothing receives its packets. */
public final class BareDetector implements Detector.Listener {

  public final Kernel kernel;
  public final Detector detector;

  public BareDetector(Member self, SwimConfig config, RecordingOutput output) {
    kernel = new Kernel(self, config, new SplittableRandom(1), output, Sharing.NONE, null, _ -> {});
    detector = new Detector(kernel, this);
  }

  /** Returns the order of probes, for tests of its size. */
  public Object probeOrder() {
    return detector.order;
  }

  public void declareDead(long now, Peer member) {
    detector.suspicions.declareDead(now, member, 0, List.of());
  }

  @Override
  public void foundNewProcess(long now, InetSocketAddress address) {}

  @Override
  public void resumed(long now) {}
}
