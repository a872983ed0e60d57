package io.gossip.swim.engine;

import io.gossip.swim.Seed;
import io.gossip.swim.join.EntryCheck;
import io.gossip.swim.join.IntroductionAnswers;
import io.gossip.swim.join.Introductions;
import io.gossip.swim.join.Joining;
import io.gossip.swim.join.Proofs;
import io.gossip.swim.join.SeedAddresses;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.join.SeedSearch;
import io.gossip.swim.join.Strangers;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Storm;
import io.gossip.swim.members.Streams;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.suspicion.IdConflictCheck;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.Signatures;
import java.util.List;

/** Creates the parts with which a node finds its own cluster and stays out of others. */
final class JoinParts {
  final Joining joining;
  final Strangers strangers;
  final Proofs proofs;
  final EntryCheck entries;
  final Introductions introductions;
  final IntroductionAnswers introductionAnswers;
  final SeedList seeds;
  final SeedSearch seedSearch;

  JoinParts(
      EngineContext context,
      Storm storm,
      List<Seed> configured,
      LocalMember self,
      IdConflictCheck idConflict,
      Tombstones tombstones,
      Signatures signatures,
      Streams streams,
      Outbox outbox) {
    SeedAddresses addresses = new SeedAddresses(context, configured);
    joining = new Joining(context, storm, self, idConflict, signatures, streams, outbox);
    strangers = new Strangers(context);
    proofs = new Proofs(context, tombstones, addresses);
    introductions =
        new Introductions(context, addresses, proofs, strangers, joining, streams, outbox);
    entries = new EntryCheck(context, addresses, proofs);
    introductionAnswers =
        new IntroductionAnswers(context, addresses, proofs, strangers, entries, outbox);
    seeds = new SeedList(context, addresses, self, joining, introductions);
    seedSearch = new SeedSearch(context, self, addresses, seeds, joining);
  }
}
