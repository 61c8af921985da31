package v1alpha1

// ScheduleWindow is a weekly schedule that keeps a minimum number of replicas running.
// Since: Gangway 0.7.0.
type ScheduleWindow struct {
	// Name identifies the schedule in the status and in Events.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example=office
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// Days lists the days on which the schedule starts: `Mon`, `Tue`, `Wed`, `Thu`, `Fri`, `Sat`, or `Sun`.
	// Since: Gangway 0.7.0.
	// Default: every day.
	// +optional
	// +listType=set
	// +kubebuilder:example={Mon,Tue,Wed,Thu,Fri}
	// +kubebuilder:validation:MaxItems=7
	// +kubebuilder:validation:XValidation:rule="size(self) > 0",message="must not be empty: list days, such as [Mon, Tue], or leave the field out for every day"
	// +kubebuilder:validation:items:MaxLength=64
	// +kubebuilder:validation:items:XValidation:rule="self in ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']",messageExpression="'\"%s\" must be one of Mon, Tue, Wed, Thu, Fri, Sat and Sun: list each day, such as [Mon, Tue, Wed]'.format([self])"
	Days []string `json:"days,omitempty"`

	// From is the start time, as `HH:MM`. Replicas begin loading the model at this time.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example="07:30"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')",messageExpression="'\"%s\" must be a time from 00:00 to 23:59: write two digits each for the hour and the minute, such as \"07:30\"'.format([self])"
	From string `json:"from"`

	// To is the end time, as `HH:MM`. If the end time is not later than `from`, the schedule ends the next day. For a
	// full day, set `from` to `00:00` and `to` to `24:00`.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example="19:00"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$')",messageExpression="'\"%s\" must be a time from 00:00 to 24:00: write two digits each for the hour and the minute, such as \"19:00\"'.format([self])"
	To string `json:"to"`

	// TimeZone is `UTC` or an IANA time zone name in the form `Area/City`. The schedule follows daylight saving time
	// changes.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example="Europe/Berlin"
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^(UTC|[A-Z][A-Za-z]+(/[A-Z][-+_A-Za-z0-9]*)+)$') && timestamp('2026-01-01T00:00:00Z').getHours(self) >= 0",message="must be UTC or an IANA time zone: use Area/City with the correct capitalization, such as Europe/Berlin or America/New_York",messageExpression="'\"%s\" must be UTC or an IANA time zone: use Area/City with the correct capitalization, such as Europe/Berlin or America/New_York'.format([self])"
	TimeZone string `json:"timeZone"`

	// MinReplicas is the minimum number of replicas while the schedule is active. The value cannot exceed
	// `maxReplicas`. A schedule never lowers the minimum below `spec.minReplicas`.
	// Since: Gangway 0.7.0.
	// +kubebuilder:example=4
	// +kubebuilder:validation:XValidation:rule="self >= 1",message="must be at least 1: to scale to zero outside the schedules, set gatewayRef.scaleToZero on the model"
	MinReplicas int32 `json:"minReplicas"`
}

// ScheduleStatus reports the active schedule and the next change.
// Since: Gangway 0.7.0.
type ScheduleStatus struct {
	// Window is the name of the active schedule with the highest `minReplicas`, if any.
	// Since: Gangway 0.7.0.
	// +optional
	Window string `json:"window,omitempty"`

	// MinReplicas is the minimum number of replicas that the active schedule requires.
	// Since: Gangway 0.7.0.
	// +optional
	MinReplicas int32 `json:"minReplicas,omitempty"`

	// NextChange is the time of the next schedule change, in RFC 3339 format. The timestamp uses the UTC offset of the
	// schedule that starts or ends at that time. This field is unset if the same schedule is always active.
	// Since: Gangway 0.7.0.
	// +optional
	NextChange string `json:"nextChange,omitempty"`

	// Message describes the active schedule, its end time, and the next schedule.
	// Since: Gangway 0.7.0.
	// +optional
	Message string `json:"message,omitempty"`
}
