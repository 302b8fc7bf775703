using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.Assumptions;

/// <summary>One default and all inputs that take their value from it.</summary>
/// <remarks>
/// Instances of one kind share a default. If it is wrong, it is wrong for all of them, so they are varied together.
/// </remarks>
internal sealed class Assumption
{
    /// <summary>The number of times that a value is moved halfway to the default in order to satisfy a constraint.
    /// </summary>
    private const int MaxHalvings = 3;

    private Assumption(IReadOnlyList<CampaignInput> inputs) => Inputs = inputs;

    /// <summary>The inputs. There is at least one.</summary>
    public IReadOnlyList<CampaignInput> Inputs { get; }

    /// <summary>The parameter.</summary>
    public ParameterInfo Parameter => Inputs[0].Parameter;

    /// <summary>The default in base units.</summary>
    public double Value => Inputs[0].Value;

    /// <summary>
    /// Returns the assumed defaults and sourced estimates of a campaign. Tactics have their own search, and an input
    /// under <c>uncertainties</c> has already been tested over the range that the user finds plausible.
    /// </summary>
    public static Assumption[] FindAll(Campaign campaign) =>
    [
        .. new CampaignInputs(campaign).All
            .Where(IsScreened)
            .GroupBy(input => $"{input.Kind.Name}.{input.Parameter.Name}")
            .SelectMany(inputs => inputs.GroupBy(input => input.Value))
            .Select(inputs => new Assumption([.. inputs])),
    ];

    private static bool IsScreened(CampaignInput input) =>
        IsEligible(input) && !input.IsStressed && input.Parameter.Role != ParameterRole.Tactic;

    /// <summary>Returns the plausible values that satisfy the constraints between parameters in one case.</summary>
    public IEnumerable<Trial> GetTrials(ScenarioPlan plan, double[] settings)
    {
        foreach (var end in PlausibleValues.Get(Parameter, Value))
        {
            var value = end;
            for (var halving = 0; halving <= MaxHalvings && !Axis.IsSame(value, Value); halving++)
            {
                if (Inputs.All(input => IsValid(input, value, plan, settings)))
                {
                    yield return new Trial(this, value);
                    break;
                }

                value = PlausibleValues.Restrict(Parameter, (value + Value) / 2);
            }
        }
    }

    private static bool IsEligible(CampaignInput input) => input.Origin == InputOrigin.AssumedDefault
        || (input.Origin == InputOrigin.SourcedDefault && input.Parameter.Sourced is { IsEstimate: true } sourced
            && input.Source == sourced.Source);

    private static bool IsValid(CampaignInput input, double value, ScenarioPlan plan, double[] settings)
    {
        var campaign = plan.Campaign;
        var instance = campaign.Instances.ToList().FindIndex(spec => spec.Name == input.Owner);
        double[] values = instance >= 0
            ? [.. plan.GetParameterValues(instance, settings)]
            : plan.GetParameterValues(campaign.Shocks.First(spec => spec.Name == input.Owner), settings);
        values[input.Kind.IndexOf(input.Parameter.Name)] = value;
        return !input.Kind.Check(values).Any();
    }
}
