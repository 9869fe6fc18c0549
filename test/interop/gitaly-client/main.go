// Calls a node with the client that Gitaly gives to other programs, for the tests of ours. The environment names the node and its secret:
// GITALY_ADDRESS and GITALY_SECRET. With GITALY_FOLLOW, it follows redirects.
//
//	gitaly-client call               makes the calls on stdin, one JSON object in each line, and prints their answers
//	gitaly-client http PORT_FILE     serves git over HTTP as GitLab's Workhorse does, until stdin ends
//	gitaly-client ssh HOST COMMAND   is a program for GIT_SSH_COMMAND and does what GitLab's shell does
package main

import (
	"context"
	"fmt"
	"io"
	"os"

	"gitaly-gossip.example/redirects"
	"github.com/sirupsen/logrus"
	gitalyauth "gitlab.com/gitlab-org/gitaly/v18/auth"
	"gitlab.com/gitlab-org/gitaly/v18/client"
	"google.golang.org/grpc"
)

// node is a connection in the way in which GitLab's programs open theirs.
type node struct {
	connection   *grpc.ClientConn
	sidechannels *client.SidechannelRegistry
}

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: gitaly-client call | http PORT_FILE | ssh HOST COMMAND")
		os.Exit(2)
	}
	ctx := context.Background()
	to, err := dial(ctx)
	status := 0
	if err == nil {
		switch os.Args[1] {
		case "call":
			err = answerCalls(ctx, to, os.Stdin, os.Stdout)
		case "http":
			err = serveHTTP(to, os.Args[2])
		case "ssh":
			status, err = runShell(ctx, to, os.Args[2:])
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(status)
}

func dial(ctx context.Context) (*node, error) {
	logger := logrus.New()
	logger.Out = io.Discard
	sidechannels := client.NewSidechannelRegistry(logrus.NewEntry(logger))
	credentials := grpc.WithPerRPCCredentials(gitalyauth.RPCCredentialsV2(os.Getenv("GITALY_SECRET")))
	options := []grpc.DialOption{credentials}
	if os.Getenv("GITALY_FOLLOW") != "" {
		follower := redirects.New(credentials)
		follower.Dial = func(hostPort string, options ...grpc.DialOption) (*grpc.ClientConn, error) {
			return client.DialSidechannel(context.Background(), "tcp://"+hostPort, sidechannels, client.WithGrpcOptions(options))
		}
		options = append(options, follower.Interceptors()...)
	}
	connection, err := client.DialSidechannel(ctx, os.Getenv("GITALY_ADDRESS"), sidechannels, client.WithGrpcOptions(options))
	return &node{connection, sidechannels}, err
}
