<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: MIT -->
<component type="desktop-application">
  <id>io.github.etcd_registry_browser</id>
  <metadata_license>MIT</metadata_license>
  <project_license>MIT</project_license>
  <name>etcd registry browser</name>
  <summary>View and manage the services registered in an etcd cluster</summary>
  <developer id="io.github.etcd_registry_browser">
    <name>The etcd-registry-browser authors</name>
  </developer>
  <description>
    <p>
      Shows the services registered in your etcd clusters: which are down, which are degraded,
      and which rollouts are unfinished.
    </p>
    <ul>
      <li>Browse services, instances and hosts, with one tab per cluster</li>
      <li>Find problems in registries and check the health of etcd's members</li>
      <li>Get an optional notification when a service goes down</li>
      <li>Register test instances, pause their heartbeats and deregister them</li>
      <li>Demonstrate service discovery on a private etcd with sample services</li>
    </ul>
    <p>
      Supports etcd's v2 and v3 APIs and the registries of Kratos, go-zero, CoreDNS, Patroni,
      Traefik, the npm package etcd-registry and other frameworks.
    </p>
  </description>
  <launchable type="desktop-id">etcd-registry-browser.desktop</launchable>
  <icon type="stock">etcd-registry-browser</icon>
  <categories>
    <category>Network</category>
    <category>Monitor</category>
  </categories>
  <provides>
    <binary>etcd-registry-browser</binary>
    <binary>etcd-registry</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="1.5.0" date="2027-01-04"/>
    <release version="1.4.0" date="2027-01-01"/>
    <release version="1.3.0" date="2026-12-31"/>
    <release version="1.2.0" date="2026-12-29"/>
    <release version="1.1.0" date="2026-12-27"/>
    <release version="1.0.0" date="2026-12-25"/>
    <release version="0.1.0" date="2026-11-22" type="development"/>
  </releases>
</component>
