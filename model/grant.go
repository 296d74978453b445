package model

import "time"

// Grant authorizes another verified person to vote for an owner (委托).
//
// Law: Civil Code art. 165, 「授权委托书应当载明代理人的姓名或者名称、代理事项、权限和期限，
// 并由被代理人签名或者盖章」.
type Grant struct {
	ID              string `gorm:"primaryKey"`
	PrincipalID     string // a resident; empty for an owner without a phone
	PrincipalName   string // stored encrypted
	AgentID         string
	AgentName       string // stored encrypted
	AgentPhoneIndex string
	TokenHash       string
	EstateID        string
	AreaCode        string
	MotionID        string // empty for every motion in the period
	Scope           string `gorm:"serializer:encrypted" vault:"grant.scope"` // 代理事项和权限
	Source          GrantSource
	Status          GrantStatus
	FromAt          time.Time
	UntilAt         time.Time
	CreatedAt       time.Time
	AcceptedAt      *time.Time
	EndedAt         *time.Time
	EnteredBy       string
	DecidedBy       string
	Reason          string `gorm:"serializer:encrypted" vault:"grant.reason"`
}

// GrantProperty is a home covered by a proxy grant (委托).
type GrantProperty struct {
	GrantID    string `gorm:"primaryKey"`
	PropertyID string `gorm:"primaryKey"`
	OwnerIDs   string // the owners to whom the grant was attributed at its entry
}

// GrantSource says whether a proxy grant (委托) was made on the phone or on paper.
type GrantSource string

// The ways in which an owner can authorise an agent to vote (委托): on the owner's phone, or with a signed paper (授权委托书).
const (
	GrantByPhone GrantSource = "phone"
	GrantByPaper GrantSource = "paper"
)

// GrantStatus is the stored status of a proxy grant (委托). Expiry is not stored: a grant past its period no longer
// applies, even if its status is still GrantActive.
type GrantStatus string

// The states of an owner's authorisation for an agent to vote (委托). It is "offered" until the agent accepts it. An
// authorisation on paper is "pending" until the office approves it.
const (
	GrantOffered GrantStatus = "offered"
	GrantPending GrantStatus = "pending"
	GrantActive  GrantStatus = "active"
	GrantRevoked GrantStatus = "revoked"
	GrantRefused GrantStatus = "refused"
)
