using System.Runtime.CompilerServices;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Engine.Simulation;

/// <summary>
/// The conservation check of some instances. In every tick, the change in the balance of each asset must equal its
/// inflows minus its outflows.
/// </summary>
public sealed class ConservationCheck
{
    /// <summary>Allowed imbalance as a share of the gross flow of the tick.</summary>
    public const double FlowTolerance = 1e-9;

    /// <summary>
    /// Allowed imbalance as a share of the balance. It covers the rounding error of adding a small flow to a large
    /// balance.
    /// </summary>
    public const double BalanceTolerance = 1e-12;

    private static readonly ConditionalWeakTable<ComponentKind, AssetPorts[]> AssetsByKind = [];

    private readonly IReadOnlyList<Instance> _instances;
    private readonly Account[] _accounts;

    /// <summary>The index of the first account of each instance, and then the number of all accounts.</summary>
    private readonly int[] _firstAccounts;

    /// <summary>The balances, inflows and outflows of one account after the other.</summary>
    private readonly LaneRows[] _lanes;

    /// <summary>The balance of each account before the tick, with one row per account.</summary>
    private readonly Lane _openingBalances;

    /// <summary>Creates an account for each asset that an instance declares as a balance, inflow or outflow.</summary>
    /// <param name="instances">The instances, which have been wired and have the same number of paths.</param>
    public ConservationCheck(IReadOnlyList<Instance> instances)
    {
        ArgumentNullException.ThrowIfNull(instances);
        _instances = instances;
        _firstAccounts = new int[instances.Count + 1];
        List<Account> accounts = [];
        List<LaneRows> lanes = [];
        int Append(Instance instance, int[] ports)
        {
            foreach (var port in ports)
            {
                Array.ForEach(instance.Lanes[port], lane => lanes.Add(new LaneRows(lane)));
            }

            return lanes.Count;
        }

        foreach (var (index, instance) in instances.Index())
        {
            foreach (var asset in AssetsByKind.GetValue(instance.Kind, FindAssets))
            {
                accounts.Add(new Account(
                    lanes.Count, Append(instance, asset.Balances), Append(instance, asset.Inflows),
                    Append(instance, asset.Outflows)));
            }

            _firstAccounts[index + 1] = accounts.Count;
        }

        _accounts = [.. accounts];
        _lanes = [.. lanes];
        _openingBalances = Lane.State<Number>(rows: Math.Max(accounts.Count, 1));
        _openingBalances.Attach(instances.Count == 0 ? 0 : instances[0].Paths);
    }

    /// <summary>Records the current balances as the opening balances of the next tick.</summary>
    public void RecordOpeningBalances()
    {
        var vectors = _openingBalances.Vectors;
        foreach (var (row, account) in _accounts.Index())
        {
            for (var i = 0; i < vectors; i++)
            {
                _openingBalances[row, i] = Sum(account.Balances, account.Inflows, i, vectors);
            }
        }
    }

    /// <summary>Checks the tick that an instance has just completed, and records its next opening balances.</summary>
    /// <param name="instance">The index of the instance.</param>
    /// <param name="tick">The completed tick.</param>
    /// <param name="paths">The number of real paths. Padding in the last vector is ignored.</param>
    /// <exception cref="ScenarioFaultException">An asset is not conserved on some path.</exception>
    public void Check(int instance, in Tick tick, int paths)
    {
        var vectors = tick.Vectors;
        for (var row = _firstAccounts[instance]; row < _firstAccounts[instance + 1]; row++)
        {
            var account = _accounts[row];
            for (var i = 0; i < vectors; i++)
            {
                var movement = new Movement(
                    _openingBalances[row, i], Sum(account.Balances, account.Inflows, i, vectors),
                    Sum(account.Inflows, account.Outflows, i, vectors), Sum(account.Outflows, account.End, i, vectors));
                if (!movement.IsBalanced.All)
                {
                    ThrowForFirstUnbalancedPath(instance, row, tick, i, paths, movement);
                }

                _openingBalances[row, i] = movement.After;
            }
        }
    }

    private static AssetPorts[] FindAssets(ComponentKind kind)
    {
        var assets = kind.Ports.SelectMany(port => new[] { port.BalanceAsset, port.InflowAsset, port.OutflowAsset })
            .OfType<string>().Distinct().Order(StringComparer.Ordinal);
        int[] Find(Func<PortInfo, string?> role, string asset) =>
            [.. Enumerable.Range(0, kind.Ports.Count).Where(port => role(kind.Ports[port]) == asset)];
        AssetPorts Describe(string asset) => new(
            asset, Find(p => p.BalanceAsset, asset), Find(p => p.InflowAsset, asset), Find(p => p.OutflowAsset, asset));
        return [.. assets.Select(Describe)];
    }

    /// <summary>Returns the sum of one vector over all rows of a range of lanes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Vec Sum(int first, int end, int i, int vectorsPerRow)
    {
        var sum = Vec.Zero;
        foreach (var lane in _lanes.AsSpan(first, end - first))
        {
            for (var vector = i; vector < lane.Vectors; vector += vectorsPerRow)
            {
                sum += lane[vector];
            }
        }

        return sum;
    }

    private void ThrowForFirstUnbalancedPath(int instance, int row, in Tick tick, int i, int paths, Movement movement)
    {
        var owner = _instances[instance];
        var asset = FindAssets(owner.Kind)[row - _firstAccounts[instance]];

        // Balances of opposite signs can cancel, but their rounding errors do not.
        var grossBalance = Vec.Zero;
        foreach (var lane in asset.Balances.SelectMany(port => owner.Lanes[port]))
        {
            for (var laneRow = 0; laneRow < lane.Rows; laneRow++)
            {
                grossBalance += Vec.Abs(lane[laneRow, i]);
            }
        }

        var imbalance = Vec.Abs(movement.After - movement.Before - (movement.Inflow - movement.Outflow));
        var isBalanced = movement.IsBalanced | (imbalance < grossBalance * BalanceTolerance);
        for (var element = 0; element < Vec.Width; element++)
        {
            var path = tick.FirstPath + i * Vec.Width + element;
            if (isBalanced.ToIndicator()[element] == 0 && path < paths)
            {
                var at = new FaultLocation(path, tick.Index, tick.Start);
                throw new ScenarioFaultException("conservation", owner.Name, asset.Name, at,
                    $"the balance changed from {movement.Before[element]:R} to {movement.After[element]:R}, "
                    + $"but the inflow was {movement.Inflow[element]:R} "
                    + $"and the outflow was {movement.Outflow[element]:R}");
            }
        }
    }

    /// <summary>The indices of the ports that hold, receive and pay out an asset.</summary>
    private sealed record AssetPorts(string Name, int[] Balances, int[] Inflows, int[] Outflows);

    /// <summary>One asset of one instance, as the positions at which its lanes of each role start.</summary>
    private readonly record struct Account(int Balances, int Inflows, int Outflows, int End);

    private readonly record struct Movement(Vec Before, Vec After, Vec Inflow, Vec Outflow)
    {
        public Mask IsBalanced
        {
            [MethodImpl(MethodImplOptions.AggressiveInlining)]
            get
            {
                var gross = Vec.Abs(Inflow) + Vec.Abs(Outflow);
                var allowed = gross * FlowTolerance + (Vec.Abs(After) + Vec.Abs(Before)) * BalanceTolerance;
                return Vec.Abs(After - Before - (Inflow - Outflow)) <= allowed;
            }
        }
    }
}
