using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>One input that the campaign lists as an assumption, or one default and all inputs that have it.</summary>
/// <remarks>
/// Instances of one kind share a default. If it is wrong, it is wrong for all of them, so they are varied together.
/// </remarks>
internal sealed class Assumption
{
    /// <summary>The deepest plausible discount of a token whose oracle is fixed (assumed).</summary>
    private const double FailedPegDiscount = 0.3;

    private readonly ParameterInfo _parameter;

    private Assumption(CampaignInput[] inputs, IEnumerable<double> alternatives)
    {
        _parameter = inputs[0].Parameter;
        double[] values = [.. alternatives.Append(inputs[0].Value).Distinct().Order()];
        string[] owners = [.. inputs.Select(input => input.Owner)];
        Range = new AssumedRange(owners, _parameter.Name, inputs[0].Value, values[0], values[^1]);
        IsContinuous = _parameter.Unit is not null && values.All(double.IsFinite);
        double[] ends = IsContinuous ? [Range.Low, Range.High] : values;
        var isLowerWorse = _parameter.Uncertainty?.Direction == AdverseDirection.Lower;
        Ends = [.. ends.OrderBy(end => end == Range.Value).ThenBy(end => isLowerWorse ? end : -end)];
    }

    public AssumedRange Range { get; }

    /// <summary>False if there are no values between the ends, as for a choice or for <c>none</c>.</summary>
    public bool IsContinuous { get; }

    /// <summary>The ends of the range, or all its discrete values. Those that are likely adverse come first.</summary>
    public double[] Ends { get; }

    /// <summary>True if the campaign lists the values under <c>assumptions</c>.</summary>
    public bool IsListed { get; private init; }

    /// <summary>True if the kind declares that the input is uncertain, and which direction is adverse.</summary>
    public bool IsUncertain => _parameter.Uncertainty is not null;

    /// <summary>The factor of each owner's value, if the range consists of multiples. A missing factor is 1.</summary>
    private Dictionary<string, double> Factors { get; init; } = [];

    /// <summary>Returns the listed assumptions, the assumed defaults and the sourced estimates of one case.</summary>
    public static Assumption[] FindAll(ScenarioPlan plan, double[] settings)
    {
        var campaign = plan.Campaign;
        var members = campaign.Assumptions.SelectMany(axis => axis.Members, (axis, member) => (axis, member))
            .ToDictionary(pair => pair.member.Name, pair => ((Axis?)pair.axis, pair.member.Factor));
        var found = new List<(CampaignInput Input, Axis Axis, double[] Ends)>();
        var defaults = new List<(CampaignInput Input, double[] Ends)>();
        foreach (var input in new CampaignInputs(campaign).All)
        {
            var (listed, factor) = members.GetValueOrDefault(input.Key, (null, 1));
            var stated = input.Value / factor;
            var alternatives = listed is null
                ? GetAlternatives(campaign, input)
                : Enumerable.Range(0, listed.Levels).Select(listed.Value);
            double[] ends = [.. alternatives.Append(stated).Order()];

            // A stress case that sets a mild value must not switch the check off, and a harsh one must stay harsh.
            var value = GetValues(plan, input.Owner, settings).Values[input.Kind.IndexOf(input.Parameter.Name)];

            // Without rounding, the division could separate members that have the same multiple.
            value = listed?.Unit == Axis.MultipleUnit ? QuantityFormat.Rounded(value / factor, 12) : value;
            if (ends.Length == 1 || (value != stated && (value <= ends[0] || value >= ends[^1])))
            {
                continue;
            }

            if (listed is null)
            {
                defaults.Add((input with { Value = value }, ends));
            }
            else
            {
                found.Add((input with { Value = value, Parameter = listed.Setting! }, listed, ends));
            }
        }

        var shared = defaults.GroupBy(
            entry => (entry.Input.Kind.Name, entry.Input.Parameter.Name, entry.Input.Value, entry.Ends[0]));
        var groups =
            from entry in found
            group entry by (entry.Axis.Name, entry.Input.Value) into same
            select CreateListed(same.First().Axis, [.. same.Select(e => e.Input)], same.First().Ends);
        return [.. groups, .. shared.Select(all => new Assumption([.. all.Select(e => e.Input)], all.First().Ends))];
    }

    /// <summary>Returns the kind of an instance, attack or shock, and a copy of its values in one case.</summary>
    public static (ComponentKind Kind, double[] Values) GetValues(ScenarioPlan plan, string owner, double[] settings)
    {
        if (plan.WiringVariants.Declared.IndexOf(owner) is >= 0 and var index)
        {
            return (plan.Campaign.Instances[index].Kind, [.. plan.GetParameterValues(index, settings)]);
        }

        var shock = plan.Campaign.Shocks.First(spec => spec.Name == owner);
        return (shock.Kind, plan.GetParameterValues(shock, settings));
    }

    /// <summary>Converts two uniform random numbers into a plausible value.</summary>
    /// <remarks>
    /// The position between the ends is triangular, with the stated value as its median. A discrete input keeps its
    /// stated value in three draws of four.
    /// </remarks>
    public double Draw(double first, double second)
    {
        const double StatedShare = 0.75;
        if (IsContinuous)
        {
            var position = first - second;
            return Interpolate(position < 0 ? Range.Low : Range.High, Math.Abs(position));
        }

        return first < StatedShare ? Range.Value : Ends[(int)(second * (Ends.Length - 1))];
    }

    /// <summary>Returns the value at a share of the way to an end, on a logarithmic scale where possible.</summary>
    public double Interpolate(double end, double share)
    {
        var stated = Range.Value;
        var value = stated * end > 0 ? stated * LaneMath.Pow(end / stated, share) : stated + (end - stated) * share;
        return end == stated ? stated : Math.Clamp(PlausibleValues.Restrict(_parameter, value), Range.Low, Range.High);
    }

    /// <summary>Returns the overrides that give the input a value. The stated value needs none.</summary>
    public IEnumerable<InputOverride> Set(double value) => value == Range.Value ? [] : Range.Owners
        .Select(owner => new InputOverride(owner, Range.Parameter, Factors.GetValueOrDefault(owner, 1) * value));

    private static Assumption CreateListed(Axis axis, CampaignInput[] inputs, double[] ends) =>
        new(inputs, ends) { IsListed = true, Factors = axis.Members.ToDictionary(m => m.Owner, m => m.Factor) };

    private static double[] GetAlternatives(Campaign campaign, CampaignInput input)
    {
        if (IsDepegAtFixedOracle(campaign, input))
        {
            return [-FailedPegDiscount];
        }

        var isEstimate = input.Origin == InputOrigin.SourcedDefault
            && input.Parameter.Sourced is { IsEstimate: true } sourced && input.Source == sourced.Source;

        // Tactics have a search of their own.
        var isVaried = (isEstimate || input.Origin == InputOrigin.AssumedDefault)
            && input.Parameter.Role != ParameterRole.Tactic
            && (input.Parameter.Name != WellKnownNames.Parameters.AssetClass || MayBeLongTail(campaign, input));
        return isVaried ? PlausibleValues.Get(input.Parameter, input.Value) : [];
    }

    /// <summary>Returns true for the size of a mild fall that triggers no liquidation, however deep it is.</summary>
    private static bool IsDepegAtFixedOracle(Campaign campaign, CampaignInput input)
    {
        var isMildFall = input.Parameter.Name == WellKnownNames.Parameters.Size
            && input.Value is < 0 and > -FailedPegDiscount
            && input.Kind.Shock?.StressInput == WellKnownNames.Ports.LogShift
            && campaign.Sweep.Axes.All(axis => !axis.Sets(input.Key));
        var oracles = campaign.Instances.Where(spec => spec.Kind.HasConstantPrice);
        return isMildFall
            && GetMarkets(oracles).Intersect(campaign.Shocks.First(s => s.Name == input.Owner).Targets).Any();
    }

    /// <summary>Returns true for a traded token that is major only by default, and is neither ETH nor BTC.</summary>
    private static bool MayBeLongTail(Campaign campaign, CampaignInput assetClass)
    {
        var market = campaign.Instances.First(spec => spec.Name == assetClass.Owner);
        var spot = market.Kind.IndexOf(WellKnownNames.Parameters.Spot) is >= 0 and var index ? market.Values[index] : 0;
        var variedSpots = campaign.Sweep.Axes.SelectMany(axis => axis.Members)
            .Where(axis => axis.Sets($"{market.Name}.{WellKnownNames.Parameters.Spot}"));
        var lowestSpot = variedSpots.Select(axis => axis.Bounds.Low).Append(spot).Min();
        var traded = GetMarkets(campaign.Instances.Where(spec => spec.Kind.Family == Family.Venues));
        return traded.Contains(market.Name) && !FactorNames.IsMajor(market.Name, lowestSpot);
    }

    private static IEnumerable<string> GetMarkets(IEnumerable<InstanceSpec> instances) =>
        instances.SelectMany(spec => spec.Slots.GetValueOrDefault(WellKnownNames.Slots.Market) ?? []);
}
