// Package redirects lets a gRPC client follow the redirects of a gitaly-gossip cluster: each call reaches a node that
// keeps its repository in the cache.
package redirects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/emptypb"
)

// ErrUnknownOutcome is in the error of a write whose answer was lost. The write may have been applied: read the repository.
var ErrUnknownOutcome = errors.New("the outcome of the write is unknown")

// Follower holds connections to owners and knows which nodes own which repositories. Several clients may share it.
type Follower struct {
	// Dial, if set before the first call, opens the connections to owners with the options of New. Only then are calls
	// with a sidechannel redirected, so it must use client.DialSidechannel with the registry of the caller's own connection.
	Dial func(hostPort string, options ...grpc.DialOption) (*grpc.ClientConn, error)

	options     []grpc.DialOption
	mu          sync.Mutex
	connections map[string]*grpc.ClientConn
	owners      map[string][]string // addresses by key
	fingerprint string
}

// New makes a Follower that connects to owners with these options: credentials, tokens, statistics.
func New(options ...grpc.DialOption) *Follower {
	retry := backoff.Config{BaseDelay: 100 * time.Millisecond, Multiplier: 1.6, Jitter: 0.2, MaxDelay: time.Second}
	defaults := []grpc.DialOption{
		grpc.WithConnectParams(grpc.ConnectParams{Backoff: retry, MinConnectTimeout: 3 * time.Second}),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 10 * time.Second}),
	}
	return &Follower{options: append(defaults, options...), connections: map[string]*grpc.ClientConn{}, owners: map[string][]string{}}
}

// Interceptors returns options for the caller's own connection. Interceptors that come before them see one call, however
// many nodes get it.
func (f *Follower) Interceptors() []grpc.DialOption {
	return []grpc.DialOption{grpc.WithChainUnaryInterceptor(f.unary), grpc.WithChainStreamInterceptor(f.stream)}
}

// Close closes the connections to owners. Calls that still run there fail.
func (f *Follower) Close() {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, connection := range f.connections {
		connection.Close()
	}
	clear(f.connections)
}

type call struct {
	*Follower
	ctx             context.Context
	caller          *grpc.ClientConn
	key             string // of a repository and a kind of call: reads are spread over the owners, writes all go to one
	reads           bool
	streams         bool     // further requests follow the first one, and nobody keeps them
	queue           []string // the next nodes; "" stands for the caller's own connection
	redirectors     []string
	hops            int
	asked, failures []string
	err             error
}

// attempt is what the caller of one node knows in the end.
type attempt struct {
	sent     bool // the node may have the request
	accepted bool // the response's header has arrived
	received bool // the caller has a response
	trailer  metadata.MD
}

// run tries one node after the other, until one accepts the call or the caller must get an error.
func (c *call) run(first any, try func(context.Context, *grpc.ClientConn) (attempt, error)) error {
	if c.asked == nil {
		c.key = fmt.Sprint(c.reads, repositoryIn(first))
		c.mu.Lock()
		c.queue = append(slices.Clip(c.owners[c.key]), "")
		c.mu.Unlock()
	}
	for {
		if len(c.queue) == 0 {
			// Nodes that redirected the call are alive, and each serves it after two hops.
			c.queue, c.redirectors, c.hops = c.redirectors, nil, max(c.hops, 2)
		}
		if len(c.queue) == 0 {
			return fmt.Errorf("asked %v: %w", c.asked, c.err)
		}
		connection, err := c.connect(c.queue[0])
		if err != nil {
			return err
		}
		c.asked = append(c.asked, connection.Target())
		ctx := metadata.AppendToOutgoingContext(c.ctx, "gitaly-redirect", "follow", "gitaly-redirect-hops", strconv.Itoa(c.hops))
		if again, err := c.after(try(ctx, connection)); !again {
			return err
		}
	}
}

func (c *call) connect(address string) (*grpc.ClientConn, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if connection := c.connections[address]; connection != nil || address == "" {
		return cmp.Or(connection, c.caller), nil
	}
	for other, connection := range c.connections {
		if len(c.connections) >= 128 && connection.GetState() == connectivity.Idle {
			connection.Close()
			delete(c.connections, other)
		}
	}
	dial := c.Dial
	if dial == nil {
		dial = dialPlainly
	}
	connection, err := dial(address, c.options...)
	if err == nil {
		c.connections[address] = connection
	}
	return connection, err
}

func dialPlainly(hostPort string, options ...grpc.DialOption) (*grpc.ClientConn, error) {
	return grpc.NewClient("dns:///"+hostPort, options...)
}

// after says whether the next node in the queue may get the call. If not, the caller gets the error.
func (c *call) after(a attempt, err error) (again bool, _ error) {
	if err == nil || c.ctx.Err() != nil {
		return false, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if owners, fingerprint := redirectIn(err); len(owners) > 0 {
		if fingerprint != c.fingerprint || len(c.owners) >= 10_000 {
			clear(c.owners) // with another fingerprint, every repository may have other owners
		}
		c.owners[c.key], c.fingerprint = owners, fingerprint
		c.redirectors = append([]string{c.queue[0]}, c.redirectors...)
		c.queue = slices.DeleteFunc(slices.Clone(owners), func(owner string) bool { return slices.Contains(c.failures, owner) })
		c.hops++
		return c.hops <= 5, fmt.Errorf("redirected too often: asked %v: %w", c.asked, err)
	}
	// The caller has not cancelled, so Canceled means that the connection or the node has ended the call.
	if code := status.Code(err); code != codes.Unavailable && code != codes.Canceled {
		return false, err
	}
	byNode := len(a.trailer.Get("gitaly-node")) > 0
	untouched := !a.sent || !a.accepted && (byNode || c.streams)
	repeatable := c.reads && !a.received && !(c.streams && a.accepted)
	if !untouched && !repeatable && !byNode && !c.reads {
		err = fmt.Errorf("%w: %w", ErrUnknownOutcome, err)
	}
	delete(c.owners, c.key)
	c.queue, c.failures, c.err = c.queue[1:], append(c.failures, c.queue[0]), err
	return untouched || repeatable, err
}

func (f *Follower) unary(ctx context.Context, method string, request, reply any, caller *grpc.ClientConn, invoke grpc.UnaryInvoker, options ...grpc.CallOption) error {
	if f.Dial == nil && strings.HasSuffix(method, "WithSidechannel") {
		return invoke(ctx, method, request, reply, caller, options...) // only the caller's connection can carry the sidechannel
	}
	c := &call{Follower: f, ctx: ctx, caller: caller, reads: onlyReads(method)}
	return c.run(request, func(ctx context.Context, connection *grpc.ClientConn) (attempt, error) {
		var header, trailer metadata.MD
		var node peer.Peer // has an address if the request was sent
		all := append(slices.Clip(options), grpc.Header(&header), grpc.Trailer(&trailer), grpc.Peer(&node))
		err := invoke(ctx, method, request, reply, connection, all...)
		return attempt{sent: node.Addr != nil, accepted: header != nil, trailer: trailer}, err
	})
}

func (f *Follower) stream(ctx context.Context, desc *grpc.StreamDesc, caller *grpc.ClientConn, method string, open grpc.Streamer, options ...grpc.CallOption) (grpc.ClientStream, error) {
	c := &call{Follower: f, ctx: ctx, caller: caller, reads: onlyReads(method), streams: desc.ClientStreams}
	s := &stream{ClientStream: noStream{}, call: c, found: make(chan struct{})}
	s.open = func(ctx context.Context, connection *grpc.ClientConn) (grpc.ClientStream, error) {
		return open(ctx, desc, connection, method, options...)
	}
	return s, nil
}

// stream sends the first message alone. The others follow when a node has accepted the call.
type stream struct {
	grpc.ClientStream // at the latest node
	call              *call
	open              func(context.Context, *grpc.ClientConn) (grpc.ClientStream, error)
	first             any
	found             chan struct{} // closed when a node has accepted the call or none will
	received          bool
	err               error // for RecvMsg
}

func (s *stream) SendMsg(message any) error {
	if s.first != nil {
		return s.ClientStream.SendMsg(message)
	}
	s.first = message
	s.err = s.call.run(message, s.try)
	close(s.found)
	return nil
}

func (s *stream) try(ctx context.Context, connection *grpc.ClientConn) (attempt, error) {
	current, err := s.open(ctx, connection)
	if err != nil {
		return attempt{}, err
	}
	s.ClientStream = current
	if err = current.SendMsg(s.first); err == nil || err == io.EOF {
		if header, _ := current.Header(); header != nil {
			return attempt{}, nil
		}
		err = current.RecvMsg(&emptypb.Empty{}) // there is only a status
	}
	return attempt{sent: true, trailer: current.Trailer()}, err
}

func (s *stream) RecvMsg(message any) error {
	select {
	case <-s.found:
	case <-s.call.ctx.Done():
		return status.FromContextError(s.call.ctx.Err()).Err()
	}
	for s.err == nil {
		err := s.ClientStream.RecvMsg(message)
		if err == nil || err == io.EOF {
			s.received = true
			return err
		}
		again := false
		if again, s.err = s.call.after(attempt{sent: true, accepted: true, received: s.received, trailer: s.Trailer()}, err); again {
			s.err = s.call.run(s.first, s.try)
		}
	}
	return s.err
}

// CloseSend sends an empty message if there was none, because nodes wait for the first one.
func (s *stream) CloseSend() error {
	if s.first == nil {
		s.SendMsg(&emptypb.Empty{})
	}
	return s.ClientStream.CloseSend()
}

func (s *stream) Header() (metadata.MD, error) {
	<-s.found
	return s.ClientStream.Header()
}

func (s *stream) Context() context.Context { return s.call.ctx }

// noStream stands for the stream before a node has it.
type noStream struct{ grpc.ClientStream }

func (noStream) Header() (metadata.MD, error) { return nil, nil }
func (noStream) Trailer() metadata.MD         { return nil }
func (noStream) SendMsg(any) error            { return io.EOF }
func (noStream) CloseSend() error             { return nil }

// redirectIn returns the owners' addresses in a redirect and the ring's fingerprint. Other errors have no owners.
func redirectIn(err error) (owners []string, fingerprint string) {
	for _, detail := range status.Convert(err).Proto().GetDetails() {
		if strings.HasSuffix(detail.GetTypeUrl(), "/gitaly_gossip.v1.RedirectError") {
			redirect := fieldsOf(string(detail.GetValue()))
			for _, owner := range redirect[1] {
				_, address, _ := strings.Cut(strings.Join(fieldsOf(owner)[2], ""), "://")
				owners = append(owners, address)
			}
			fingerprint = strings.Join(redirect[2], "")
		}
	}
	return owners, fingerprint
}

// fieldsOf returns the strings, bytes and messages in a message by their fields' numbers.
func fieldsOf(message string) map[protowire.Number][]string {
	fields := map[protowire.Number][]string{}
	for rest := []byte(message); len(rest) > 0; {
		number, kind, length := protowire.ConsumeField(rest)
		if length < 0 {
			break
		}
		if kind == protowire.BytesType {
			value, _ := protowire.ConsumeBytes(rest[protowire.SizeTag(number):length])
			fields[number] = append(fields[number], string(value))
		}
		rest = rest[length:]
	}
	return fields
}

// onlyReads says whether Gitaly's option op_type (82303) makes the method an accessor. An unknown method counts as a write.
func onlyReads(method string) bool {
	name := strings.ReplaceAll(strings.TrimPrefix(method, "/"), "/", ".")
	descriptor, err := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(name))
	if err != nil {
		return false
	}
	options, _ := proto.Marshal(descriptor.Options())
	return strings.HasPrefix(strings.Join(fieldsOf(string(options))[82303], ""), "\x08\x02")
}

// repositoryIn returns a key for the first repository in a request; "" if there is none.
func repositoryIn(request any) string {
	message, _ := request.(proto.Message)
	if message == nil {
		return ""
	}
	m := message.ProtoReflect()
	fields := m.Descriptor().Fields()
	if m.Descriptor().FullName() == "gitaly.Repository" {
		return m.Get(fields.ByName("storage_name")).String() + ":" + m.Get(fields.ByName("relative_path")).String()
	}
	for i := range fields.Len() {
		if field := fields.Get(i); field.Message() != nil && field.Cardinality() != protoreflect.Repeated && m.Has(field) {
			if key := repositoryIn(m.Get(field).Message().Interface()); key != "" {
				return key
			}
		}
	}
	return ""
}
