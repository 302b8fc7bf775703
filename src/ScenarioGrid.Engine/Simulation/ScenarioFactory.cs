using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>Factory methods that create instances and bind them to a cell and a block of paths.</summary>
public static class ScenarioFactory
{
    /// <summary>Creates the unbound instances of a campaign, in tick order.</summary>
    public static Instance[] CreateInstances(ScenarioPlan plan) =>
        plan.Campaign.Instances.Select(i => new Instance(i.Name, i.Kind) { PinnedTactics = i.PinnedTactics }).ToArray();

    /// <summary>Returns a block that is ready for its first tick.</summary>
    /// <param name="plan">The campaign's plan.</param>
    /// <param name="settings">The cell's settings.</param>
    /// <param name="instances">The instances to bind, in tick order.</param>
    /// <param name="blockIndex">The index of the block.</param>
    /// <param name="last">
    /// The previous block of the same cell and instances, or null. It is reused if it has the same size.
    /// </param>
    /// <param name="casePaths">The number of paths of the case, or null for the campaign's largest number.</param>
    public static ScenarioBlock StartBlock(
        ScenarioPlan plan, double[] settings, Instance[] instances, int blockIndex, ScenarioBlock? last,
        int? casePaths = null)
    {
        var paddedPaths = plan.GetPaddedPathCount(blockIndex, casePaths);
        if (last is null || last.Paths != paddedPaths)
        {
            Bind(plan, settings, instances, paddedPaths);
            last = new ScenarioBlock(plan, settings, instances);
        }

        last.Start(blockIndex * plan.BlockPaths);
        last.CellPathCount = casePaths ?? plan.Campaign.Paths;
        return last;
    }

    /// <summary>
    /// Checks the constraints between parameters for one cell. Large and sampled sweeps are not validated in advance.
    /// </summary>
    /// <exception cref="ScenarioFaultException">A constraint is violated.</exception>
    public static void CheckRules(ScenarioPlan plan, double[] settings)
    {
        for (var i = 0; i < plan.Campaign.Instances.Count; i++)
        {
            var spec = plan.Campaign.Instances[i];
            var values = plan.GetParameterValues(i, settings);
            var isDeclared = ReferenceEquals(values, spec.Values);
            var problems = isDeclared && plan.HasValidDeclaredValues[i] ? [] : spec.Kind.Check(values);
            foreach (var (parameter, message) in problems)
            {
                throw new ScenarioFaultException("rule", spec.Name, parameter, new FaultLocation(0, 0, 0), message);
            }

            plan.HasValidDeclaredValues[i] |= isDeclared;
        }
    }

    /// <summary>
    /// Binds instances to a cell without wiring them, so that connected inputs have no memory yet. A lane without a
    /// fixed number of rows (a table lane) gets as many rows as the port that it is connected to.
    /// </summary>
    public static void Bind(ScenarioPlan plan, double[] settings, Instance[] instances, int paddedPaths)
    {
        CreateComponents(plan, settings, instances, paddedPaths);
        StateSizeException.ThrowIfTooLarge(instances);
        var doubles = instances.Sum(instance => instance.CountBytes(paddedPaths)) / sizeof(double);
        if (doubles > Array.MaxLength - Vec.MaxWidth)
        {
            throw new InsufficientMemoryException("The lanes of a block need more than 16 GiB. Use smaller blocks.");
        }

        StateMemory.Reserve(doubles * sizeof(double));
        var previous = instances.FirstOrDefault()?.Memory;
        var memory = previous is not null && previous.Length >= doubles ? previous : new LaneMemory((int)doubles);
        var offset = 0;
        foreach (var instance in instances)
        {
            offset = instance.Attach(memory, offset, paddedPaths);
        }
    }

    /// <summary>Creates the components of a cell. Their lanes then have their rows, but no memory.</summary>
    internal static void CreateComponents(ScenarioPlan plan, double[] settings, Instance[] instances, int paddedPaths)
    {
        StressTimes? times = null;
        var probed = plan.Probed?.Take();
        for (var i = 0; i < instances.Length; i++)
        {
            var spec = plan.Campaign.Instances[i];
            var (values, onset) = spec.Kind.IsAttack
                ? plan.GetAttackParameters(i, settings, times ??= plan.GetSchedule(settings))
                : (plan.GetParameterValues(i, settings), 0);
            if (probed?[i].IsBoundTo(values, onset, paddedPaths) == true)
            {
                instances[i].TakeComponentOf(probed[i]);
            }
            else
            {
                instances[i].Create(values, onset, spec.Series, plan.WiringVariants.Declared.ListCounts[i]);
            }
        }

        foreach (var observer in instances.Select(instance => instance.Component).OfType<IMarketObserver>())
        {
            new ObservedMarkets(plan, settings, instances).Inform(observer);
        }

        foreach (var (instance, scope) in instances.Zip(plan.GetCreditScopes(settings)))
        {
            if (scope is not null)
            {
                FreeCredit.Find(instance.Component)!.Enable(scope);
            }
        }

        var wiring = plan.WiringVariants.GetWiring(settings);
        foreach (var (index, instance) in instances.Index())
        {
            if (instance.Component is IModelReader reader && instance.FindModelSource(index, wiring) is { } source)
            {
                reader.ReadModel(instances[source].Component);
            }
        }

        Lane LaneAt(LaneAddress at) => instances[at.Instance].Lanes[at.Port][at.Item];
        foreach (var (lane, template) in wiring.Tables)
        {
            LaneAt(lane).UseRowCountOf(LaneAt(template));
        }

        var aliases = wiring.Inboxes.Where(box => InboxSums.IsAlias(box, LaneAt(box.To))).Select(box => box.To);
        var borrowed = wiring.Inputs.Select(wire => wire.To).Concat(aliases).Select(LaneAt).ToHashSet();
        Array.ForEach(instances, instance => instance.OwnLanesExcept(borrowed));
    }
}
