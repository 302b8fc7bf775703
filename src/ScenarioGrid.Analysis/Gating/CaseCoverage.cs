using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Gating;

/// <summary>The rule that every named case has a limit, and that a loss is limited where its causes occur.</summary>
/// <remarks>It simulates nothing. See "Cases that test nothing" in docs/method/gate.md.</remarks>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="settings">The settings of a configuration, followed by the values of any uncertainties.</param>
internal sealed class CaseCoverage(ScenarioPlan plan, double[] settings)
{
    private readonly WiredSystem _system = new(plan, settings);

    private Campaign Campaign => _system.Campaign;

    private IReadOnlyList<NamedCase> Cases => Campaign.NamedCases;

    private List<MeasureSpec> Limited =>
        field ??= [.. Campaign.Limits.SelectMany(Campaign.GetTerms).Select(term => Campaign.Measures[term])];

    /// <summary>Returns true for an attack that spends stolen funds.</summary>
    public static bool IsThief(InstanceSpec attack) => attack.Kind.Type.IsDefined(typeof(FollowsTheftAttribute), true);

    /// <summary>Returns the first reason why the limits do not test the scenario, or null.</summary>
    public Finding? FindGap()
    {
        var unlimited = new Finding(FindingCode.CaseNotLimited, FindingSeverity.Error);
        if (Campaign.Limits.All(limit => Campaign.Measures[limit.Measure].IsSetting))
        {
            return unlimited;
        }

        if (Cases.Count == 1)
        {
            return null;
        }

        foreach (var loss in Limited)
        {
            if (FindUnlimitedCase(loss) is { } missing && IsLoss(loss))
            {
                var subject = $"{loss.BaseName} in {missing.Name}";
                return new Finding(FindingCode.CauseNotLimited, FindingSeverity.Error) { Subject = subject };
            }
        }

        var tested = Limited.Where(measure => Cases[measure.Case].Includes(GetOwner(measure).Name));
        var untested = Cases.Except(tested.Select(measure => Cases[measure.Case])).FirstOrDefault();
        return untested is null ? null : unlimited with { Subject = untested.Name };
    }

    /// <summary>Returns the bridges whose theft would go unused in a case that limits a lender of their token, or
    /// an exchange that takes it as margin.</summary>
    public IEnumerable<UnusedTheft> ListUnusedThefts()
    {
        var thefts =
            from loss in Limited.Where(IsLoss)
            from lender in _system.FindSources(GetOwner(loss))
            where lender.Kind.Family == Family.Lending || PledgeSlots.AreSeparate(lender.Kind)
            from theft in ListThefts(loss.Case, lender)
            select theft;
        return thefts.DistinctBy(theft => (theft.Case, theft.Bridge));
    }

    private IEnumerable<UnusedTheft> ListThefts(int namedCase, InstanceSpec lender)
    {
        var connected = PledgeSlots.AreSeparate(lender.Kind)
            ? _system.ListUsed(lender, WellKnownNames.Slots.CollateralRouter)
            : _system.ListUsed(lender);
        var venues = connected.Where(used => used.Kind.Family is Family.Venues or Family.Balancers or Family.Routes);
        var takesPledges = lender.Kind.FindPort("attackCollateral") is not null;
        foreach (var venue in venues)
        {
            foreach (var token in _system.FindSources(venue).Where(source => source.Kind.Family == Family.Markets))
            {
                var sold = _system.FindMarket(venue) ?? token;
                var isAccepted = takesPledges && IsBackedBy(sold, token);
                var bridges = _system.ListUsed(token, "bridge");
                if (bridges is [var bridge, ..] && !HasThief(namedCase, bridge, isAccepted ? lender : null))
                {
                    yield return new(namedCase, bridge.Name, token.Name, sold == token ? venue.Name : FindVenue(token))
                    {
                        Wrapper = isAccepted && sold != token ? sold.Name : null,
                    };
                }
            }
        }
    }

    private bool IsBackedBy(InstanceSpec market, InstanceSpec token) => market == token
        || _system.ListUsed(market, "underlying").Any(underlying => IsBackedBy(underlying, token));

    /// <summary>Returns a venue for a token that a lender does not sell itself, or else a placeholder.</summary>
    private string FindVenue(InstanceSpec token) => Campaign.Instances
        .Where(venue => venue.Kind.Family == Family.Venues)
        .FirstOrDefault(venue => _system.FindMarket(venue) == token)?.Name ?? "VENUE";

    /// <summary>Returns true if an attack of a case uses a bridge's tokens, and reaches the lender if one is given.
    /// </summary>
    private bool HasThief(int namedCase, InstanceSpec bridge, InstanceSpec? lender)
    {
        var thieves = Campaign.Instances
            .Where(IsThief)
            .Where(attack => _system.ListUsed(attack).Contains(bridge))
            .Where(attack => lender is null || _system.ListUsed(attack).Contains(lender));
        return thieves.Any(attack => _system.Occurs(attack.Name, namedCase));
    }

    /// <summary>Returns a case whose causes of a loss occur in no case in which the loss is limited, or null.</summary>
    private NamedCase? FindUnlimitedCase(MeasureSpec loss)
    {
        var owner = GetOwner(loss);
        var possible = Cases.Where(named => named.Includes(owner.Name)).ToList();
        var limited = Cases.Where((_, index) => IsLimited(loss with { Case = index })).Intersect(possible).ToList();
        if (limited.Count == 0)
        {
            return possible[0];
        }

        var sources = _system.FindSources(owner);
        var causes = ListCauses().Where(cause => cause.Name != owner.Name && sources.Contains(cause.Target)).ToList();

        // Causes can amplify each other, so those of one case must also occur together in a limited case.
        var followsPrices = loss.Port.IsCreditLoss || !causes.Exists(cause => cause.TakesFunds);
        var major = causes.FindAll(cause => cause.TakesFunds || (followsPrices && cause.MovesPrices));
        bool Contains(NamedCase whole, NamedCase part) => major.TrueForAll(c => c.OccursIn(whole) || !c.OccursIn(part));
        if (possible.Find(named => !limited.Exists(tested => Contains(tested, named))) is { } harsher)
        {
            return harsher;
        }

        // An attack is its own cause, unless it only spends stolen funds.
        var isOwnCause = owner.Kind.IsAttack && !IsThief(owner);
        var needed = causes.FindAll(cause => cause.TakesFunds) is [_, ..] thefts ? thefts : causes;
        return isOwnCause || needed.Count == 0 || needed.Exists(cause => limited.Exists(cause.OccursIn))
            ? null
            : Cases.First(needed[0].OccursIn);
    }

    private bool IsLimited(MeasureSpec loss)
    {
        bool IsSame(MeasureSpec other) =>
            other.Case == loss.Case && other.Instance == loss.Instance && other.Port.Name == loss.Port.Name;
        return Limited.Exists(IsSame) || LossCoverage.IsLimited(Campaign, loss);
    }

    private bool IsLoss(MeasureSpec measure)
    {
        var port = measure.Port;
        var isDeclared = port.HasExposure || port.IsCreditLoss || port.IsReserve || port.IsExpectedLoss
            || port.IsLossRate || port.Peak is not null;
        var owner = GetOwner(measure);
        var canBeRobbed = owner.Kind.HasAttackRoutes || owner.Kind.Ports.Any(input => input.StartsLoss);
        var showsTheft = canBeRobbed && port.Goal == MeasureGoal.Security;
        return owner.Kind.IsAttack || showsTheft || (isDeclared && !port.IsRunningLoss);
    }

    private IEnumerable<Cause> ListCauses()
    {
        foreach (var shock in Campaign.Shocks)
        {
            foreach (var target in shock.Targets.Select(_system.Resolve))
            {
                var input = target.Kind.FindPort(shock.Kind.Shock!.StressInput);
                yield return new Cause(shock.Name, target, TakesFunds: input is { StartsLoss: true });
            }
        }

        foreach (var attack in Campaign.Instances.Where(instance => instance.Kind.IsAttack))
        {
            // An attacker uses a chain or a market like any other participant, unless it has no other target.
            var used = _system.ListUsed(attack).ToList();
            var targets = used.FindAll(instance => instance.Kind.Family is not (Family.Markets or Family.Chains));
            foreach (var target in targets.Count > 0 ? targets : used)
            {
                yield return new Cause(attack.Name, target, TakesFunds: true);
            }
        }
    }

    private InstanceSpec GetOwner(MeasureSpec measure) => Campaign.Instances[measure.Instance];

    /// <summary>A shock or an attack, with one of the instances on which it acts.</summary>
    private sealed record Cause(string Name, InstanceSpec Target, bool TakesFunds)
    {
        public bool MovesPrices => Target.Kind.Family is Family.Markets or Family.Venues or Family.Oracles;

        public bool OccursIn(NamedCase namedCase) => namedCase.Includes(Name);
    }
}

/// <summary>A named case in which no attack would sell or pledge the tokens that are stolen from a bridge.</summary>
/// <param name="Case">The index of the named case.</param>
/// <param name="Bridge">The bridge.</param>
/// <param name="Market">The market of its token, which a limited lender accepts.</param>
/// <param name="Venue">The venue or router at which that lender sells the token.</param>
internal sealed record UnusedTheft(int Case, string Bridge, string Market, string Venue)
{
    /// <summary>The market that the lender accepts in place of the token, if it accepts only a wrapper.</summary>
    public string? Wrapper { get; init; }
}
