package model

// Object identifies an entity in the audit log, by type, ID and the area that it belongs to.
type Object struct{ Type, ID, AreaCode string }

// Audited is implemented by entities that an audit log entry can refer to.
type Audited interface{ AuditObject() Object }

// AuditObject implements Audited.
func (o Object) AuditObject() Object { return o }

// In returns the audit log Object for the record that a identifies, in the given area.
func (a About) In(areaCode string) Object { return Object{a.Type, a.ID, areaCode} }

// AuditObject implements Audited.
func (c *Complaint) AuditObject() Object { return Object{"complaint", c.ID, c.AreaCode} }

// AuditObject implements Audited.
func (e *Estate) AuditObject() Object { return Object{"estate", e.ID, e.AreaCode} }

// AuditObject implements Audited.
func (j *Job) AuditObject() Object { return Object{"export_" + j.Kind, j.ID, j.AreaCode} }

// AuditObject implements Audited.
func (l *LiftPlan) AuditObject() Object { return Object{"lift_plan", l.ID, l.AreaCode} }

// AuditObject implements Audited.
func (m *Meeting) AuditObject() Object { return Object{"meeting", m.ID, m.AreaCode} }

// AuditObject implements Audited.
func (m *Motion) AuditObject() Object { return Object{"motion", m.ID, m.AreaCode} }

// AuditObject implements Audited.
func (n *Notice) AuditObject() Object { return Object{"notice", n.ID, n.AreaCode} }

// AuditObject implements Audited.
func (p *Project) AuditObject() Object { return Object{"project", p.ID, p.AreaCode} }

// AuditObject implements Audited.
func (s *Scheme) AuditObject() Object { return Object{"scheme", s.ID, s.AreaCode} }

// AuditObject implements Audited.
func (s *Survey) AuditObject() Object { return Object{"survey", s.ID, s.AreaCode} }
