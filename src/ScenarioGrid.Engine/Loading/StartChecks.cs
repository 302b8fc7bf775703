using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The check that rules and instances with input data accept their initial inputs, such as starting prices.
/// </summary>
/// <remarks>
/// It initialises one vector of paths for the first configuration, and again for each other price, slot or substitute
/// that the campaign uses. The engine repeats the check for every cell that it simulates.
/// </remarks>
internal static class StartChecks
{
    /// <summary>Reports the first instance that rejects its initial inputs.</summary>
    public static void Check(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        if (!campaign.Instances.Any(i => i.Kind.Program is not null || i.Kind.Data.Any(data => data is not null)))
        {
            return;
        }

        var plan = new ScenarioPlan(campaign, Vec.MaxWidth);
        foreach (var (label, settings) in GetVariants(plan))
        {
            if (FindFault(plan, settings) is { } fault)
            {
                var map = system.Locations[fault.Instance];
                var kind = campaign.Instances.First(instance => instance.Name == fault.Instance).Kind;
                var key = map.Entries.FirstOrDefault(entry => kind.DataInputs.Any(input => input.Name == entry.Key));
                var message = $"{fault.Instance}{label}: {fault.Details}";
                problems.Add(map.File, key?.Line ?? map.Line, key?.Column ?? map.Column, "START", message);
                return;
            }
        }
    }

    private static IEnumerable<(string Label, double[] Settings)> GetVariants(ScenarioPlan plan)
    {
        var swept = plan.Cells.Axes.Select(axis => axis.Value(0));
        double[] first = [.. swept, .. plan.Campaign.StressCases.BaseValues];
        yield return ("", first);
        foreach (var (index, axis) in plan.Axes.Index().Where(item => CanChangePrices(item.Item)))
        {
            foreach (var value in (axis.ListedLevels ?? [axis.From, axis.To]).Concat(axis.ExtraLabels.Keys.Order()))
            {
                double[] settings = [.. first];
                settings[index] = value;
                yield return ($" with {axis.Text(value)}", settings);
            }
        }
    }

    private static bool CanChangePrices(Axis axis) =>
        axis.Target is AxisTarget.Slot or AxisTarget.Substitute || axis.Members.Any(m => m.Unit == UsdPerToken.Info);

    private static ScenarioFaultException? FindFault(ScenarioPlan plan, double[] settings)
    {
        var isValid = plan.Campaign.Instances.Index()
            .All(instance => !instance.Item.Kind.Check(plan.GetParameterValues(instance.Index, settings)).Any());
        if (!isValid)
        {
            return null;
        }

        try
        {
            ScenarioFactory.StartBlock(plan, settings, ScenarioFactory.CreateInstances(plan), 0, null);
            return null;
        }
        catch (ScenarioFaultException fault)
        {
            return fault;
        }
    }
}
