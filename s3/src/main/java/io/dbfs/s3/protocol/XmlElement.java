package io.dbfs.s3.protocol;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An element of a request's XML document. Namespaces and attributes are ignored. */
public record XmlElement(String name, String text, List<XmlElement> children) {
    /** The deepest document of the API has five levels. */
    private static final int DEPTH_MAX = 8;
    /** Enough for the 10,000 parts of an upload with their checksums. */
    private static final int ELEMENTS_MAX = 50_000;

    /** Parses a document; fails with MalformedXML if it has another root, a DTD or entities, or exceeds the limits. */
    public static XmlElement parse(byte[] document, String root) {
        // The JDK's own factory, whatever the class path offers. It is not thread-safe.
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try {
            // Decoded here, because the parser prints its encoding errors to standard error.
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(document))
                    .toString();
            XMLStreamReader reader = factory.createXMLStreamReader(new StringReader(text));
            // This fails at a DTD.
            reader.nextTag();
            XmlElement element = new Parser(reader).element(1);
            while (reader.hasNext()) {
                reader.next();
            }
            if (!element.name.equals(root)) {
                throw malformed("root element: " + element.name + " (expected: " + root + ")");
            }
            return element;
        } catch (XMLStreamException | CharacterCodingException e) {
            throw malformed("the body is not well-formed XML in UTF-8 without a DTD");
        }
    }

    public List<XmlElement> all(String child) {
        return children.stream().filter(element -> element.name.equals(child)).toList();
    }

    /** Returns a child that may occur once. */
    public Optional<XmlElement> find(String child) {
        List<XmlElement> found = all(child);
        if (found.size() > 1) {
            throw malformed(name + " has more than one " + child);
        }
        return found.stream().findFirst();
    }

    public Optional<String> findText(String child) {
        return find(child).map(XmlElement::text);
    }

    public XmlElement require(String child) {
        return find(child).orElseThrow(() -> malformed(name + " has no " + child));
    }

    /** Fails with NotImplemented if there are other children, because ignoring one could change what a request means. */
    @CanIgnoreReturnValue
    public XmlElement allowOnly(String... known) {
        for (XmlElement child : children) {
            if (!Arrays.asList(known).contains(child.name)) {
                throw S3Exception.notImplemented("the element " + child.name + " in " + name);
            }
        }
        return this;
    }

    public static S3Exception malformed(String message) {
        return new S3Exception(S3Error.MALFORMED_XML, message);
    }

    private static final class Parser {
        private final XMLStreamReader reader;
        private int elements;

        Parser(XMLStreamReader reader) {
            this.reader = reader;
        }

        /** Reads from a start tag to its end tag. */
        XmlElement element(int depth) throws XMLStreamException {
            if (depth > DEPTH_MAX || ++elements > ELEMENTS_MAX) {
                throw malformed("the document has more than " + DEPTH_MAX + " levels or " + ELEMENTS_MAX + " elements");
            }
            String name = reader.getLocalName();
            StringBuilder text = new StringBuilder();
            List<XmlElement> children = new ArrayList<>();
            for (int event = reader.next(); event != XMLStreamConstants.END_ELEMENT; event = reader.next()) {
                switch (event) {
                    case XMLStreamConstants.START_ELEMENT -> children.add(element(depth + 1));
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(reader.getText());
                    case XMLStreamConstants.ENTITY_REFERENCE -> throw malformed("the document refers to an entity");
                    default -> {}
                }
            }
            return new XmlElement(name, text.toString(), List.copyOf(children));
        }
    }
}
