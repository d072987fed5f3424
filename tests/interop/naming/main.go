// SPDX-License-Identifier: MIT

// Lists or holds an endpoint as Go programs do that use etcd's own naming for gRPC:
//
//	naming ETCD list TARGET
//	naming ETCD resolve TARGET         prints the addresses that the resolver gives gRPC, at each change
//	naming ETCD hold TARGET ADDRESS    until it is killed, with a TTL of 3 s
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"sort"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/naming/endpoints"
	"go.etcd.io/etcd/clientv3/naming/resolver"
	grpcresolver "google.golang.org/grpc/resolver"
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

type printer struct{ grpcresolver.ClientConn }

func (printer) UpdateState(state grpcresolver.State) {
	addresses := []string{}
	for _, each := range state.Addresses {
		addresses = append(addresses, each.Addr)
	}
	sort.Strings(addresses)
	fmt.Println(addresses)
}

func main() {
	etcd, command, target := os.Args[1], os.Args[2], os.Args[3]
	client, err := clientv3.NewFromURL(etcd)
	must(err)
	manager, err := endpoints.NewManager(client, target)
	must(err)
	ctx := context.Background()
	if command == "resolve" {
		builder, err := resolver.NewBuilder(client)
		must(err)
		_, err = builder.Build(grpcresolver.Target{Endpoint: target}, printer{}, grpcresolver.BuildOptions{})
		must(err)
		select {}
	}
	if command == "list" {
		all, err := manager.List(ctx)
		must(err)
		for key, endpoint := range all {
			fmt.Println(key, endpoint.Addr, endpoint.Metadata)
		}
		return
	}
	address := os.Args[4]
	lease, err := client.Grant(ctx, 3)
	must(err)
	must(manager.AddEndpoint(ctx, target+"/"+address, endpoints.Endpoint{Addr: address},
		clientv3.WithLease(lease.ID)))
	beats, err := client.KeepAlive(ctx, lease.ID)
	must(err)
	fmt.Println("held")
	for range beats {
	}
}
