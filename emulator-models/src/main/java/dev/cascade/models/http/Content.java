package dev.cascade.models.http;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The headers and body of a response. Only real client code reads them.
 *
 * @param headers their names are in lower case
 */
public record Content(SortedMap<String, String> headers, String body) {
  public Content {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }
}
