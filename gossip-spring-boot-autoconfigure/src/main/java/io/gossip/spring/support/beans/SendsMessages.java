package io.gossip.spring.support.beans;

/** Marks a bean of an add-on that works through messages, so that their meters exist. */
public interface SendsMessages {}
