package accountbody

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/support/identity"
)

// SessionHandlers holds the handlers with which residents and staff list and end their sessions.
type SessionHandlers struct{ Identity *identity.Service }

// SessionBody is one log-in session.
type SessionBody struct {
	ID         string    `json:"id"`
	Device     string    `json:"device"`
	DeviceName string    `json:"device_name" example:"苹果手机" doc:"the device in everyday Chinese"`
	Current    bool      `json:"current" doc:"true if this is the session that made the request"`
	CreatedAt  time.Time `json:"created_at"`
	SeenAt     time.Time `json:"seen_at" doc:"when the session was last used, accurate to about a minute"`
	ExpiresAt  time.Time `json:"expires_at"`
}

// LogOut logs out the caller's current session.
func (d SessionHandlers) LogOut(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, d.Identity.LogOut(ctx, api.Caller(ctx))
}

// List returns the caller's sessions.
func (d SessionHandlers) List(ctx context.Context, _ *struct{}) (*api.Body[api.List[SessionBody]], error) {
	caller := api.Caller(ctx)
	sessions, err := d.Identity.Sessions(ctx, caller)
	return api.ConvertAll(sessions, err, func(s model.Session) SessionBody {
		return SessionBody{
			ID: s.ID, Device: s.Device, DeviceName: identity.NameDevice(s.Device), Current: s.ID == caller.SessionID,
			CreatedAt: s.CreatedAt, SeenAt: s.SeenAt, ExpiresAt: s.ExpiresAt,
		}
	})
}

// Revoke ends one of the caller's sessions.
func (d SessionHandlers) Revoke(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, d.Identity.Revoke(ctx, api.Caller(ctx), in.ID)
}

// RevokeAll ends all of the caller's sessions, including the current one.
func (d SessionHandlers) RevokeAll(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, d.Identity.RevokeAll(ctx, api.Caller(ctx))
}
