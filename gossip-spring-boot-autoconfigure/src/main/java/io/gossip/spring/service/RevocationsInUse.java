package io.gossip.spring.service;

/** A bean of this type exists if the application has an authority or a source of revocations. */
public interface RevocationsInUse {}
