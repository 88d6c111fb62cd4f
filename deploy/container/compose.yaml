# README.md in this folder is the manual.  Put settings in endorse.env, and changes to this file in compose.override.yaml.
name: endorse
services:
  endorse:
    image: localhost/endorse
    build:
      context: ../..
      dockerfile: deploy/container/Containerfile
    pull_policy: never
    env_file: endorse.env
    # The examples of backup_copy_command name the far folder after the host.
    hostname: endorse
    volumes:
      - data:/data
    ports:
      - 127.0.0.1:8080:8080 # public pages and portals
      - 127.0.0.1:8081:8081 # exam desk
      - 127.0.0.1:8082:8082 # ZeroMQ
      - 127.0.0.1:8083:8083 # staff workspace
    restart: unless-stopped
    # The programs stop one after another, and each may take ten seconds.
    stop_grace_period: 3m
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    logging:
      # These options would stop the start on a host whose default driver is another, such as journald.
      driver: json-file
      options: {max-size: 20m, max-file: "5"}
volumes:
  data:
