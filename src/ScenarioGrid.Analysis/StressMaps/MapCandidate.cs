using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.StressMaps;

/// <summary>The value of an input in one square of a map.</summary>
internal sealed record MapChange(InputOverride Input, UnitInfo Unit)
{
    /// <summary>True for the duration of a shock, whose end must fall on a tick.</summary>
    public bool MovesTicks { get; init; }
}

/// <summary>An input that could become an axis of a stress map.</summary>
internal sealed class MapCandidate
{
    private readonly Func<double, MapChange[]> _apply;

    /// <summary>Creates a candidate from a ladder, without the levels that rounding has merged or reordered.</summary>
    private MapCandidate(MapInput input, string name, double[] ladder, double stated, Func<double, MapChange[]> apply)
    {
        var sign = ladder[^1] > ladder[0] ? 1 : -1;
        double[] levels = [.. ladder.Append(stated).Distinct().OrderBy(level => sign * level)];
        Axis = new MapAxis(input, name, levels, Array.IndexOf(levels, stated));
        _apply = apply;
    }

    public MapAxis Axis { get; }

    /// <summary>The level at which the stress is absent, or else its mildest level.</summary>
    public double Removed => Neutral ?? Axis.Levels[0];

    private double? Neutral { get; init; }

    /// <summary>Returns the crises and the shocks, except those that do not reach their size.</summary>
    public static IEnumerable<MapCandidate> FindShocks(ScenarioInputs inputs, bool holds)
    {
        var reached = inputs.ActiveShocks.Where(shock => !FallsShort(inputs, shock));
        var shocks = reached.Select(shock => inputs.GetSize(shock) is { } size
            ? FromSize(inputs, shock, size, holds)
            : FromSeverity(inputs, shock.Name, holds));
        var crises = inputs.ActiveCrises.Select(crisis => FromSeverity(inputs, crisis.Name, holds));
        return crises.Concat(shocks).Where(candidate => candidate.Axis.Levels.Length > 1);
    }

    /// <summary>Returns the parameters that their kinds declare as an axis.</summary>
    public static IEnumerable<MapCandidate> FindDeclared(ScenarioInputs inputs, bool holds)
    {
        var declared =
            from instance in inputs.Campaign.Instances
            from entry in instance.Kind.Parameters.Zip(inputs.GetValues(instance.Name, instance.Kind, instance.Values))
            where entry.First.StressAxis is not null && entry.Second > 0
            group new Member(instance.Name, entry.First, entry.Second) by entry.First.StressAxis!.Subject;
        var multiples = Ladder.ForMultiple(AdverseDirection.Higher, holds);
        return declared.Select(group => FromMultiples(MapInput.Declared, group.Key, [.. group], multiples));
    }

    /// <summary>Returns the liquidity, the attackers' resources and the uncertain parameters, in this order.</summary>
    public static IEnumerable<MapCandidate> FindOthers(ScenarioInputs inputs, bool holds)
    {
        // An axis that sets a parameter through a slot would take precedence over the value of a square.
        var campaign = inputs.Campaign;
        var pinned = campaign.Sweep.Axes.Where(axis => axis.Target == AxisTarget.SlotParameter).ToList();
        var uncertain = ListUncertainties(campaign).Concat(UncertainInput.FindAll(campaign))
            .Where(input => input.Axis.Target == AxisTarget.Instance)
            .Where(input => pinned.TrueForAll(axis => axis.Field != input.Axis.Field))
            .DistinctBy(input => input.Axis.Name);
        var members = uncertain.Select(input => Member.From(inputs, input))
            .Where(member => member.Value is > 0 and < Quantity.None).ToLookup(member => member.IsLiquidity);

        List<MapCandidate> candidates = [];
        if (members[true].Any())
        {
            var multiples = Ladder.ForMultiple(AdverseDirection.Lower, holds);
            candidates.Add(FromMultiples(MapInput.Liquidity, "", [.. members[true]], multiples));
        }

        candidates.AddRange(inputs.ActiveAttacks.Select(attack => FromSeverity(inputs, attack.Name, holds)));

        // Only some candidates can be probed, so every direction of stress has its turn before any has a second.
        var directions = members[false].GroupBy(member => member.Parameter.Uncertainty?.StressCase);
        var byTurn = directions.SelectMany(group => group.Index()).OrderBy(entry => entry.Index).Select(e => e.Item);
        candidates.AddRange(byTurn.Select(member => FromParameter(member, campaign.Grid.Horizon, holds)));
        return candidates.Where(candidate => candidate.Axis.Levels.Length > 1);
    }

    /// <summary>Returns the inputs that give a level. The stated level needs none.</summary>
    public MapChange[] Apply(double level) => level == Axis.Levels[Axis.Tested] ? [] : _apply(level);

    /// <summary>Returns the numeric uncertainties that the campaign itself lists.</summary>
    private static IEnumerable<UncertainInput> ListUncertainties(Campaign campaign) =>
        from entry in campaign.StressCases.Axes.Zip(campaign.StressCases.BaseValues)
        where entry.First is { IsGroup: false, Unit: not null, Setting: not null }
        select new UncertainInput("", entry.First, entry.Second, entry.First.Value(entry.First.Levels - 1));

    private static bool FallsShort(ScenarioInputs inputs, ShockSpec shock)
    {
        var name = shock.Name;
        var values = inputs.GetValues(name, shock.Kind, shock.Values);
        var timing = new EffectiveStress(
            inputs.GetLatestOnset(name), inputs.GetSeverity(name), inputs.GetTimeScale(name), Jitters: []);
        return inputs.GetSize(shock) is { } size
            && !ShockReach.ReachesSize(shock.Kind, values, size, timing, inputs.Horizon);
    }

    private static MapCandidate FromSize(ScenarioInputs inputs, ShockSpec shock, double stated, bool holds)
    {
        var phrase = shock.Kind.Phrase!;
        var parameter = shock.Kind.Parameters[shock.Kind.IndexOf(phrase.Size!)];
        double GetValue(double level) =>
            ScenarioInputs.ApplySeverity(phrase.Scale, level, 1 / inputs.GetSeverity(shock.Name));
        var isDuration = parameter.Unit == Second.Info;
        MapChange[] Apply(double level) =>
            [new(new(shock.Name, parameter.Name, GetValue(level)), parameter.Unit!) { MovesTicks = isDuration }];

        // A square must not state a duration of which the horizon shows only a part.
        var room = inputs.Campaign.Grid.Horizon - inputs.GetLatestOnset(shock.Name);
        bool Fits(double level) => !isDuration || level * inputs.GetTimeScale(shock.Name) < room;
        var levels = Ladder.ForSize(phrase.Scale, parameter, stated, holds)
            .Where(level => level == stated || (IsWithinBounds(parameter, GetValue(level)) && Fits(level)));
        var neutral = phrase.Scale == SizeScale.Multiple ? 1.0 : 0;
        return new MapCandidate(MapInput.ShockSize, shock.Name, [.. levels], stated, Apply)
        {
            Neutral = IsWithinBounds(parameter, neutral) ? neutral : null,
        };
    }

    private static MapCandidate FromSeverity(ScenarioInputs inputs, string name, bool holds)
    {
        MapChange[] Apply(double level) =>
            [new(new(name, "severity", level * inputs.GetOwnSeverity(name)), Number.Info)];
        return new MapCandidate(MapInput.Severity, name, Ladder.ForSeverity(holds), stated: 1, Apply);
    }

    private static MapCandidate FromMultiples(MapInput input, string name, Member[] members, double[] multiples)
    {
        bool IsAllowed(double multiple) => members.All(m => IsWithinBounds(m.Parameter, multiple * m.Value));
        MapChange[] Apply(double multiple) => [.. members.Select(member => member.Set(multiple * member.Value))];
        return new MapCandidate(input, name, [.. multiples.Where(m => m == 1 || IsAllowed(m))], stated: 1, Apply);
    }

    private static MapCandidate FromParameter(Member member, double horizon, bool holds)
    {
        // A delay that outlasts the horizon would hide the loss that follows it.
        bool Fits(double level) => member.Parameter.LossDelay is null || level < Math.Max(member.Value, horizon / 2);
        var levels = Ladder.ForMultiple(member.Direction, holds)
            .Select(multiple => multiple == 1 ? member.Value : Ladder.Round(multiple * member.Value, member.Parameter))
            .Where(level => level == member.Value || (IsWithinBounds(member.Parameter, level) && Fits(level)));
        var name = $"{member.Owner}.{member.Parameter.Name}";
        return new MapCandidate(MapInput.Parameter, name, [.. levels], member.Value, level => [member.Set(level)]);
    }

    private static bool IsWithinBounds(ParameterInfo parameter, double value) =>
        value >= parameter.Low && value <= parameter.High;

    /// <summary>A numeric parameter of an instance, with its value in the configuration.</summary>
    private sealed record Member(string Owner, ParameterInfo Parameter, double Value)
    {
        public AdverseDirection Direction { get; init; }

        public bool IsLiquidity =>
            Parameter.Uncertainty is { StressCase: UncertainInput.ThinnerPools, Direction: AdverseDirection.Lower };

        public static Member From(ScenarioInputs inputs, UncertainInput input)
        {
            var listed = input.Step < 0 ? AdverseDirection.Lower : AdverseDirection.Higher;
            return new Member(input.Axis.Owner, input.Axis.Setting!, inputs.GetValue(input.Axis.Name, input.BaseValue))
            {
                Direction = input.Axis.Setting!.Uncertainty?.Direction ?? listed,
            };
        }

        public MapChange Set(double value) => new(new InputOverride(Owner, Parameter.Name, value), Parameter.Unit!);
    }
}
