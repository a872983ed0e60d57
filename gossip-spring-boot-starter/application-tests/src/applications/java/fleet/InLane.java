package fleet;

import io.gossip.spring.lane.Lane;

/** Puts a thread into a lane, as a request with that header does. */
final class InLane {

  interface Call {
    void make() throws Exception;
  }

  private InLane() {}

  static void call(Call call) throws Exception {
    String former = Lane.swap("ada");
    try {
      call.make();
    } finally {
      Lane.swap(former);
    }
  }
}
