package resident

import (
	"context"

	"gongdi/api"
	"gongdi/service/evidence"
)

type proofBody struct {
	Result    string                   `json:"result" doc:"the exact text that was signed, byte for byte; it is JSON that contains motion.id and ballots.root"`
	Signature string                   `json:"signature" doc:"the SM2 signature of result, DER-encoded and in base64"`
	PublicKey string                   `json:"public_key" doc:"the public key in PEM format; trust it only if its fingerprint equals the key on the receipt"`
	Leaf      api.Maybe[evidence.Leaf] `json:"leaf" doc:"the Merkle tree leaf of the voter's ballot; null for a result in a format before gongdi-result/3"`
	Path      []evidence.Step          `json:"path" doc:"the Merkle path from leaf up to ballots.root"`
}

func (h *handlers) registerProof(a *api.API) {
	proof := getRoute("/motions/{id}/ballots/{voter_id}/proof", "表决",
		"the proof that one's ballot is included in the signed result")
	proof.Check = h.checkMayCast
	api.Handle(a, proof, h.showProof)
}

func (h *handlers) showProof(ctx context.Context, in *VoterPath) (*api.Body[proofBody], error) {
	p, err := h.Voting.FindBallotProof(ctx, in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	body := proofBody{Result: p.Seal.Text, Signature: p.Seal.Signature, PublicKey: p.Seal.PublicKey, Path: p.Path}
	if p.Leaf != nil {
		body.Leaf = api.Some(*p.Leaf)
	}
	return api.Answer(body), nil
}
