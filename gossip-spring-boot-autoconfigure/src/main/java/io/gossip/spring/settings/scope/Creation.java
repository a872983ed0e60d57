package io.gossip.spring.settings.scope;

/** A bean that a thread is creating. */
record Creation(Thread thread, String name) {

  static Creation inThisThread(String name) {
    return new Creation(Thread.currentThread(), name);
  }
}
