package io.gossip.swim.join;

import io.gossip.membership.Member;
import io.gossip.swim.Seed;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.JoinMessage;
import io.gossip.wire.JoinMessage.Busy;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.IntroductionAnswer;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;

/**
 * How a node finds its own cluster and stays out of others. {@link Joining} is the side of the
 * joiner and {@link Admission} that of the seed. The other parts find the addresses to ask.
 */
public final class Joins {

  public final Joining joining;
  public final SeedList seeds;
  public final Introductions introductions;
  public final Proofs proofs;
  public final Strangers strangers;

  private final Kernel kernel;
  private final Admission admission;
  private final EntryCheck entries;
  private final IntroductionAnswers introductionAnswers;
  private final SeedSearch seedSearch;

  /** Gets the members that have joined through this node. */
  public interface Listener {

    /**
     * Handles a member that was news here.
     *
     * @param asSeed whether this node is a seed, and not just any member
     * @param isAdditional whether the joiner has asked another node first
     */
    void admitted(long now, Peer joiner, boolean asSeed, boolean isAdditional);
  }

  public Joins(Kernel kernel, Detector detector, List<Seed> configured, Listener listener) {
    this.kernel = kernel;
    LocalMember self = detector.self;
    SeedAddresses addresses = new SeedAddresses(kernel, configured);
    joining = new Joining(kernel, self, detector.idConflict);
    strangers = new Strangers(kernel);
    proofs = new Proofs(kernel, addresses);
    introductions = new Introductions(kernel, addresses, proofs, strangers, joining);
    entries = new EntryCheck(kernel, addresses, proofs);
    introductionAnswers = new IntroductionAnswers(kernel, addresses, proofs, strangers, entries);
    seeds = new SeedList(kernel, addresses, self, joining, introductions);
    seedSearch = new SeedSearch(kernel, self, addresses, seeds, joining);
    JoinRules rules =
        new JoinRules(kernel, self, detector.departedCleanup, detector.records, proofs);
    admission =
        new Admission(
            kernel, listener, seeds, rules, entries, detector.records, detector.reconciler);
  }

  /** Adds a source of seeds before the start. */
  public SourceContact addSource(
      String name, SourceContact.Requests requests, SourceContact.Kind kind) {
    return seeds.addSource(name, requests, kind, entries);
  }

  /** Begins to ask the seeds. */
  public void start(long now) {
    admission.begin(now);
    seeds.begin(now);
  }

  /** Joins through members that the failed run before this one knew, if they still run. */
  public void returnTo(long now, List<Member> former) {
    List<ListedProcess> processes = new ArrayList<>();
    for (Member member : former) {
      processes.add(
          kernel.random.nextInt(processes.size() + 1),
          new ListedProcess(member.identity().handle(), member.address()));
    }
    new ProcessSearch(kernel, joining).search(now, processes);
  }

  /**
   * Handles the frame of a joiner. Its record and state are used only after this node has reached
   * it.
   *
   * @return whether the frame made sense
   */
  public boolean requested(long now, long stream, long sender, Join join, List<Message> frame) {
    Update.Alive record = null;
    List<Update> state = new ArrayList<>();
    for (Message message : frame) {
      if (message instanceof Update.Alive alive && record == null) {
        record = alive;
      } else if (message instanceof Update.State run) {
        state.add(run);
      }
    }
    if (record == null || record.handle() != sender) {
      return false;
    }
    admission.requested(now, stream, sender, join, record, state);
    return true;
  }

  /** Handles any other message of a join, after the updates of its frame have been applied. */
  public void handle(long now, long stream, long sender, JoinMessage message) {
    switch (message) {
      case JoinAccepted accepted -> joining.accepted(now, stream, sender, accepted);
      case JoinRefused refused -> joining.refused(now, stream, sender, refused);
      case Busy busy -> joining.busy(now, stream, sender, busy);
      case Page page -> joining.page(now, stream, page);
      case PageRequest(long after) -> admission.pageRequested(now, stream, after);
      case Introduction asked -> introductionAnswers.requested(now, stream, sender, asked);
      case IntroductionAnswer answer -> introductions.answered(now, stream, sender, answer);
      case Join _ -> kernel.stats.drop(Drop.UNEXPECTED);
    }
  }

  /** Returns whether a joiner uses this stream. */
  public boolean admits(long stream) {
    return admission.owns(stream);
  }

  /** Ends the join on this stream if it is that of this process, and returns whether it was. */
  public boolean withdraw(long stream, long handle) {
    return admission.withdraw(stream, handle);
  }

  /** Handles the end of a stream that another process has opened. */
  public void closed(long stream) {
    admission.closed(stream);
  }

  /** Continues the search for seeds. It has to be called after every input. */
  public void settle(long now) {
    seedSearch.proceed(now);
  }

  /** Returns the number of streams in use. */
  public int underWay() {
    return joining.underWay() + introductions.underWay() + admission.underWay();
  }
}
