package io.gossip.spring.fleet.eureka;

import java.io.Writer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes JSON, in which {@code @name} is an attribute and {@code $} the content. */
final class JsonDocumentWriter implements DocumentWriter {

  private static final JsonFactory FACTORY = new JsonFactory();

  private final JsonGenerator out;

  JsonDocumentWriter(Writer target) {
    out = FACTORY.createGenerator(ObjectWriteContext.empty(), target);
    out.writeStartObject();
  }

  @Override
  public void begin(String element) {
    if (!out.streamWriteContext().inArray()) {
      out.writeName(element);
    }
    out.writeStartObject();
  }

  @Override
  public void end() {
    out.writeEndObject();
  }

  @Override
  public void attribute(String name, String value) {
    text("@" + name, value);
  }

  @Override
  public void content(int value) {
    number("$", value);
  }

  @Override
  public void text(String name, String value) {
    out.writeStringProperty(name, value);
  }

  @Override
  public void number(String name, long value) {
    out.writeNumberProperty(name, value);
  }

  @Override
  public void entry(String key, String value) {
    text(key, value);
  }

  @Override
  public void list(String element, Runnable elements) {
    out.writeArrayPropertyStart(element);
    elements.run();
    out.writeEndArray();
  }

  @Override
  public void close() {
    out.writeEndObject();
    out.close();
  }
}
