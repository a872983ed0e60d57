package io.gossip.spring.fleet.eureka;

import java.io.Writer;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes XML that is well-formed whatever the metadata contain. */
final class XmlDocumentWriter implements DocumentWriter {

  private static final Pattern NOT_IN_A_TEXT =
      Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\ufffe\\uffff]");

  private interface Step {
    void run() throws XMLStreamException;
  }

  private final XMLStreamWriter out;

  XmlDocumentWriter(Writer target) {
    try {
      out = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(target);
    } catch (XMLStreamException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void begin(String element) {
    write(() -> out.writeStartElement(element));
  }

  @Override
  public void end() {
    write(out::writeEndElement);
  }

  @Override
  public void attribute(String name, String value) {
    write(() -> out.writeAttribute(name, value));
  }

  @Override
  public void content(int value) {
    write(() -> out.writeCharacters(Integer.toString(value)));
  }

  @Override
  public void text(String name, String value) {
    element(name.equals(OVERRIDE) ? "overriddenstatus" : name, value);
  }

  @Override
  public void number(String name, long value) {
    element(name, Long.toString(value));
  }

  @Override
  public void entry(String key, String value) {
    element(XmlNames.escape(key), value);
  }

  @Override
  public void list(String element, Runnable elements) {
    elements.run();
  }

  @Override
  public void close() {
    write(out::close);
  }

  private void element(String name, String value) {
    begin(name);
    write(() -> out.writeCharacters(NOT_IN_A_TEXT.matcher(value).replaceAll("\ufffd")));
    end();
  }

  private static void write(Step step) {
    try {
      step.run();
    } catch (XMLStreamException e) {
      throw new IllegalStateException(e);
    }
  }
}
