package discovery

import (
	"context"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

// handleRefresh serves a proxy Pod's request to refresh an OIDC issuer's key set. A Pod sends this request when it
// receives a token that is signed with an unknown key.
func (s *Server) handleRefresh(ctx context.Context, r jwks.Request) (jwks.Answer, error) {
	if s.RefreshKeySet == nil {
		return jwks.Answer{}, status.Error(codes.Unimplemented, "this control plane does not fetch issuer keys")
	}
	gateway, err := identify(ctx, r.Node)
	if err != nil {
		return jwks.Answer{}, s.rejectReport(r.Node, err)
	}
	return s.RefreshKeySet(ctx, gateway, r.KeySetID)
}
