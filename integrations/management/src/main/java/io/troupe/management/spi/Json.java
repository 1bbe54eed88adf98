package io.troupe.management.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.UncheckedIOException;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Responses in JSON, indented so that people can read them too. */
public final class Json {
  private static final ObjectMapper MAPPER =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  private Json() {}

  public static HttpResponse ok(Object view) {
    return response(200, view);
  }

  public static HttpResponse response(int status, Object view) {
    return response(status, ContentTypes.APPLICATION_JSON, view);
  }

  static HttpResponse response(int status, ContentType contentType, Object view) {
    try {
      byte[] json = (MAPPER.writeValueAsString(view) + "\n").getBytes(UTF_8);
      return HttpResponse.create()
          .withStatus(status)
          .withEntity(HttpEntities.create(contentType, json));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
