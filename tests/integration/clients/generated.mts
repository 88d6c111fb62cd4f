// A portal whose types openapi-typescript generated from /v1/openapi.json, as endorse.d.ts.
//
// Environment: URL, TOKEN.  Prints what it was told, as JSON.
import createClient from "openapi-fetch";
import type { components, paths } from "./endorse.js";

declare const process: { env: Record<string, string> };
type Registered = components["schemas"]["ApplicationRegisteredEvent"];

const client = createClient<paths>({ baseUrl: process.env.URL, headers: { Authorization: `Bearer ${process.env.TOKEN}` } });
const event: Registered = {
  specversion: "1.0", id: "generated-1", source: "urn:portal:generated",
  type: "org.endorse.application.registered.v1", subject: "application/generated",
  data: { association: "MassAIMH", personId: "generated", category: "FA", ageLine: "IMH", registeredOn: "2026-01-05" },
};
// @ts-expect-error: the types know the categories
const wrong: Registered = { ...event, data: { ...event.data, category: "XY" } };

const headers = { "Content-Type": "application/cloudevents+json" };
const sent = await client.POST("/v1/events", { body: event, headers });
const refused = await client.POST("/v1/events", { body: wrong, headers });
const read = await client.GET("/v1/applications/{id}", { params: { path: { id: "generated" } } });
console.log(JSON.stringify([sent.response.status, refused.error?.status, read.data?.state]));
