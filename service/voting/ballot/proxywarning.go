package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/voting/motion"
)

// ProxyWarning asks a clerk to check who signed some paper ballots. It does not stop them from counting. Either a proxy
// agent (代理人) seems to be barred or to act for too many owners, judging only by name, or the signer may not have been
// entitled to vote. Code says which.
type ProxyWarning struct {
	Code    string   `json:"code" doc:"the kind of warning: proxy_agent_barred, proxy_agent_many or not_entitled"`
	Message string   `json:"message"`
	Homes   []string `json:"homes"`
	Finding string   `json:"-"` // The message without the advice on what to do before the seal.
}

// proxyPapers selects a motion's paper ballots that an owner's agent signed (委托), with the voters' homes. It selects a
// paper that counts now, is not confirmed yet, or conflicts with the voter's phone ballot. Papers entered as invalid
// are left out.
const proxyPapers = `SELECT b.id, b.voter_id, b.proxy, p.label FROM roll_voters v
JOIN ballots b ON b.motion_id = v.motion_id AND b.voter_id = v.id
JOIN roll_properties p ON p.motion_id = v.motion_id AND p.voter_id = v.id
WHERE v.motion_id = ? AND (v.channel = 'proxy' OR v.unconfirmed > 0 OR v.open_conflict > 0)
AND b.proxy <> '' AND b.choice <> 'invalid' AND (b.version IN (v.current_version, v.unconfirmed, v.open_conflict)
OR b.version IN (SELECT c.confirms FROM ballots c WHERE c.motion_id = v.motion_id AND c.voter_id = v.id
AND c.version IN (v.current_version, v.unconfirmed, v.open_conflict))) ORDER BY p.position`

// agentPapers groups the proxy paper ballots that name the same agent.
type agentPapers struct {
	name     string
	voters   map[string]bool
	homes    []string
	isBarred bool // the agent has the name of a person who may not be an agent
}

func (a *agentPapers) warn(code, remedy, finding string) ProxyWarning {
	return ProxyWarning{Code: code, Homes: a.homes, Finding: finding, Message: finding + "请核实；确系同一人的，" + remedy}
}

// ProxyWarnings returns the warnings about a motion's proxy paper ballots: an agent has the name of a barred person, or
// is named on more papers than one agent may hold.
func (s *Service) ProxyWarnings(db *gorm.DB, m *model.Motion) ([]ProxyWarning, error) {
	return s.warnOfProxies(db, m, "")
}

// FindAgentIrregularities returns what ProxyWarnings warns of, as numbers without names or homes for the result.
func (s *Service) FindAgentIrregularities(db *gorm.DB, m *model.Motion) (found model.Irregularities, _ error) {
	agents, err := s.papersByAgent(db, m)
	if err != nil {
		return found, err
	}
	for _, a := range agents {
		if a.isBarred {
			found.BarredPapers += len(a.voters)
		}
		if most := s.Terms.MaxPrincipals(); len(a.voters) > most {
			found.AgentPapers = append(found.AgentPapers, len(a.voters))
			found.AgentLimit = most
		}
	}
	return found, nil
}

// WarningsOnEntry returns the ProxyWarnings that concern a paper which was just entered.
func (s *Service) WarningsOnEntry(ctx context.Context, p Paper) ([]ProxyWarning, error) {
	if p.Proxy == nil {
		return nil, nil
	}
	m, err := motion.Read(s.DB.Read(ctx), p.MotionID)
	if err != nil {
		return nil, err
	}
	return s.warnOfProxies(s.DB.Read(ctx), m, p.VoterID)
}

func (s *Service) warnOfProxies(db *gorm.DB, m *model.Motion, onlyVoter string) ([]ProxyWarning, error) {
	agents, err := s.papersByAgent(db, m)
	if err != nil {
		return nil, err
	}
	var warnings []ProxyWarning
	for _, a := range agents {
		if onlyVoter != "" && !a.voters[onlyVoter] {
			continue
		}
		name, papers := roster.MaskName(roster.Person, a.name), len(a.voters)
		if a.isBarred {
			warnings = append(warnings, a.warn("proxy_agent_barred", "请改按无效票录入",
				fmt.Sprintf("代理人 %s 与工作人员或不得担任代理人的人员同名，涉及 %d 张委托票。", name, papers)))
		}
		if most := s.Terms.MaxPrincipals(); papers > most {
			warnings = append(warnings, a.warn("proxy_agent_many", "超出部分请改按无效票录入",
				fmt.Sprintf("代理人 %s 名下已有 %d 张委托票，一人最多接受 %d 份委托。", name, papers, most)))
		}
	}
	return warnings, nil
}

func (s *Service) papersByAgent(db *gorm.DB, m *model.Motion) ([]*agentPapers, error) {
	var rows []struct{ ID, VoterID, Proxy, Label string }
	if err := db.Raw(proxyPapers, m.ID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the proxy papers of motion %s: %w", m.ID, err)
	}
	if len(rows) == 0 {
		return nil, nil
	}
	barred, err := s.Authority.BarredNames(db, m.AreaCode)
	if err != nil {
		return nil, err
	}
	var agents []*agentPapers
	byName := map[string]*agentPapers{}
	for _, row := range rows {
		proxy, err := s.readProxy(&model.Ballot{ID: row.ID, Proxy: row.Proxy})
		if err != nil {
			return nil, err
		}
		key := roster.NameKey(proxy.Agent)
		if byName[key] == nil {
			byName[key] = &agentPapers{name: proxy.Agent, voters: map[string]bool{}, isBarred: barred[key]}
			agents = append(agents, byName[key])
		}
		a := byName[key]
		if a.voters[row.VoterID] = true; !slices.Contains(a.homes, row.Label) {
			a.homes = append(a.homes, row.Label)
		}
	}
	return agents, nil
}
