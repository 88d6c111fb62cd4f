// Lints FOLDER/openapi.json and FOLDER/asyncapi.json with Redocly's recommended rules, and checks the first against the
// official schema of OpenAPI.  Prints each error.
//
// Environment: NODE_FOLDER (where node_modules is).  Argument: FOLDER.
import { createRequire } from "node:module";

const require = createRequire(`${process.env.NODE_FOLDER}/`);
const { createConfig, lint } = require("@redocly/openapi-core");
const { Validator } = await import(require.resolve("@seriousme/openapi-schema-validator"));
const folder = process.argv[2];

const config = await createConfig({ extends: ["recommended"] });
for (const name of ["openapi.json", "asyncapi.json"]) {
  for (const { severity, ruleId, message, location } of await lint({ ref: `${folder}/${name}`, config })) {
    if (severity === "error") console.log(name, location[0].pointer, ruleId, message);
  }
}
const { valid, errors } = await new Validator().validate(`${folder}/openapi.json`);
if (!valid) console.log("openapi.json", JSON.stringify(errors));
