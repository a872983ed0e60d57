package io.gossip;

import io.gossip.addon.revocation.RevocationStore;
import io.gossip.revocation.CertificateId;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationSource;
import io.gossip.revocation.StoredRevocations;
import io.gossip.setting.Setting;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The revocations of a {@link GossipNode}. */
record NodeRevocations(RevocationStore store, OwnState state) implements Revocations {
  @Override
  public RevocationList list() {
    return store.list();
  }

  @Override
  public boolean canSign() {
    return store.writer().canSign();
  }

  @Override
  public CompletionStage<Void> revoke(Revocation revocation) {
    return store.writer().revoke(revocation);
  }

  @Override
  public CompletionStage<Void> lift(Revocation.Kind kind, String subject) {
    return store.writer().lift(kind, subject);
  }

  @Override
  public void confirm(Duration interval) {
    store.writer().confirm(interval);
  }

  @Override
  public void ask(RevocationSource source) throws Exception {
    store.ask(source);
  }

  @Override
  public void announce(X509Certificate own) {
    state.change(CertificateId.of(own).asState());
  }

  @Override
  public StoredRevocations stored() {
    return store.stored();
  }

  @Override
  public List<Setting> restore(StoredRevocations stored) {
    return store.restore(stored);
  }

  @Override
  public CompletionStage<Void> fetch() {
    return store.fetch();
  }

  @Override
  public Subscription subscribe(Runnable listener) {
    return store.subscribe(listener)::run;
  }
}
