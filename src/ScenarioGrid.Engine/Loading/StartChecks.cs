using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Loading;

/// <summary>
/// The check that rules and instances with input data accept their initial inputs, such as starting prices.
/// </summary>
/// <remarks>
/// It initialises one vector of paths for the first configuration, and again for each other price, slot or substitute
/// that the campaign uses. For a price, it starts only the instances that could reject it and those that they use. The
/// engine repeats the check for every cell that it simulates.
/// </remarks>
internal sealed class StartChecks
{
    private readonly ScenarioPlan _plan;

    /// <summary>The settings of the first configuration in the base case.</summary>
    private readonly double[] _first;

    /// <summary>The instances with their slots in that configuration.</summary>
    private readonly IReadOnlyList<InstanceSpec> _instances;

    private readonly ILookup<string, string> _users;
    private readonly ILookup<string, string> _used;
    private readonly HashSet<string> _checking;

    private StartChecks(Campaign campaign)
    {
        _plan = new ScenarioPlan(campaign, Vec.MaxWidth);
        _first = [.. _plan.Cells.Axes.Select(axis => axis.Value(0)), .. campaign.StressCases.BaseValues];
        _instances = _plan.WiringVariants.ResolveSubstitutes(_first);
        var uses = _instances
            .SelectMany(user => user.Slots.Values.SelectMany(names => names), (user, used) => (user.Name, Used: used))
            .ToList();
        _users = uses.ToLookup(use => use.Used, use => use.Name);
        _used = uses.ToLookup(use => use.Name, use => use.Used);
        _checking = [.. _instances.Where(instance => ChecksItsStart(instance.Kind)).Select(instance => instance.Name)];
    }

    /// <summary>Reports the first instance that rejects its initial inputs.</summary>
    public static void Check(Campaign campaign, BoundScenario system, DiagnosticBag problems)
    {
        if (!campaign.Instances.Any(i => i.Kind.Program is not null || i.Kind.Data.Any(data => data is not null)))
        {
            return;
        }

        var checks = new StartChecks(campaign);
        foreach (var (label, settings) in checks.GetDoubtfulVariants())
        {
            if (FindFault(checks._plan, settings) is { } fault)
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

    private static bool ChecksItsStart(ComponentKind kind) =>
        kind.Type.GetMethod(nameof(Component.CheckStart), Type.EmptyTypes)!.DeclaringType != typeof(Component);

    private static bool Rewires(Axis axis) => axis.Target is AxisTarget.Slot or AxisTarget.Substitute;

    private static bool CanChangePrices(Axis axis) =>
        Rewires(axis) || axis.Members.Any(member => member.Unit == UsdPerToken.Info);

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

    /// <summary>Returns the variants for which the whole scenario must be started.</summary>
    private IEnumerable<(string Label, double[] Settings)> GetDoubtfulVariants()
    {
        yield return ("", _first);
        foreach (var (index, axis) in _plan.Axes.Index().Where(item => CanChangePrices(item.Item)))
        {
            var part = Rewires(axis) ? null : FindPart(axis);
            foreach (var value in (axis.ListedLevels ?? [axis.From, axis.To]).Concat(axis.ExtraLabels.Keys.Order()))
            {
                double[] settings = [.. _first];
                settings[index] = value;
                if (part is null || MayReject(part, settings))
                {
                    yield return ($" with {axis.Text(value)}", settings);
                }
            }
        }
    }

    /// <summary>Returns the positions of the instances that could reject a price, and of all that they use.</summary>
    /// <returns>Null if they are most of the scenario, which is then cheaper to start whole.</returns>
    private int[]? FindPart(Axis axis)
    {
        var owners = axis.Members.SelectMany(
            member => new[] { member.Owner, _plan.WiringVariants.ResolveInstance(member.Owner, _first) });
        var affected = Graph.Reach(owners, name => _users[name]);
        var needed = Graph.Reach(affected.Where(_checking.Contains), name => _used[name]);
        return 2 * needed.Count > _instances.Count
            ? null
            : [.. needed.Select(_plan.WiringVariants.Declared.IndexOf).Where(position => position >= 0).Order()];
    }

    /// <summary>Returns false if some instances start on their own with the values of a variant.</summary>
    private bool MayReject(int[] part, double[] settings)
    {
        if (part.Length == 0)
        {
            return false;
        }

        var times = _plan.GetSchedule(settings);
        double[] GetValues(int position) => _instances[position].Kind.IsAttack
            ? _plan.GetAttackParameters(position, settings, times).Values
            : _plan.GetParameterValues(position, settings);
        var specs = Array.ConvertAll(part, position => _instances[position] with { Values = GetValues(position) });
        return specs.Any(spec => spec.Kind.Check(spec.Values).Any())
            || InitialState.Start(specs, _plan.GetCorrelations(settings), _plan.Campaign.Grid) is null;
    }
}
