package io.gossip.samples.chaos;

/** The columns of the comparison: what chooses the instance of a call. */
enum Contender {
  STARTER("the starter"),
  /** Its round robin over a fixed list, as a registry has one for the length of a run. */
  SPRING_CLOUD("plain Spring Cloud"),
  HAPROXY("HAProxy");

  private final String title;

  Contender(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
