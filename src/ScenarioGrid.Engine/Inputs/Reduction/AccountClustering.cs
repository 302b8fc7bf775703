using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Positions;

namespace ScenarioGrid.Engine.Inputs.Reduction;

/// <summary>The grouping of borrowers that fail under the same shocks, by bisecting k-means.</summary>
/// <remarks>
/// <code>
/// error(group) = sum over its accounts of debt * distance(outcomes of the account, outcomes of the merged row)
/// </code>
/// <para>The distance counts the shocks in which the <see cref="ShockOutcomes"/> differ. The group with the largest
/// error is split by the shock that divides its debt most evenly, and its accounts then move to the nearer half. At the
/// end, every account moves to the nearest group. Accounts in different <see cref="Stratum"/>s are never merged.</para>
/// <para>Source: Steinbach, Karypis and Kumar (2000), "A comparison of document clustering techniques".</para>
/// </remarks>
internal sealed class AccountClustering
{
    /// <summary>The number of strata, and therefore the number of groups that is always sufficient.</summary>
    public const int MaxStrata = 6;

    private const int RefinementPasses = 2;

    /// <summary>The number of a group's largest accounts from which the centres of its halves are estimated.</summary>
    private const int MaxSampleSize = 8192;

    /// <summary>The number of accounts times groups above which the last pass is too slow and is omitted.</summary>
    private const long MaxComparisons = 300_000_000;

    private readonly PositionBook _book;
    private readonly JointShocks _shocks;
    private readonly ShockedValues _values = new();
    private readonly double[] _debts;
    private readonly Stratum[] _strata;
    private readonly ShockOutcomes[] _outcomes;

    /// <summary>The holdings of all accounts in one array, which is much faster to read than the accounts.</summary>
    private readonly Holding[] _holdings;
    private readonly int[] _firstHolding;

    private AccountClustering(PositionBook book, JointShocks shocks)
    {
        _book = book;
        _shocks = shocks;
        _debts = new double[book.Accounts.Count];
        _strata = new Stratum[book.Accounts.Count];
        _outcomes = new ShockOutcomes[book.Accounts.Count];
        _holdings = new Holding[book.Accounts.Sum(account => account.Holdings.Count)];
        _firstHolding = new int[book.Accounts.Count + 1];
        var prices = book.GetPrices();
        foreach (var (index, account) in book.Accounts.Index())
        {
            var value = book.Evaluate(account, prices);
            var hasOwnTerms = account.Holdings.Any(holding => (holding.Threshold ?? holding.Bonus) is not null);
            _debts[index] = value.Debt;
            _strata[index] = new Stratum(value.IsLiquidatable, value.DebtAboveCollateral > 0, hasOwnTerms);
            _outcomes[index] = ComputeOutcomes(account);
            account.Holdings.ToArray().CopyTo(_holdings, _firstHolding[index]);
            _firstHolding[index + 1] = _firstHolding[index] + account.Holdings.Count;
        }
    }

    /// <summary>Merges borrowers into rows, and returns each with the indices of its accounts.</summary>
    /// <param name="borrowers">The accounts, in descending order of debt.</param>
    /// <param name="rows">The maximum number of rows, at least <see cref="MaxStrata"/>.</param>
    /// <param name="shocks">The shocks under which the accounts of a row should agree.</param>
    public static IEnumerable<(BookAccount Row, int[] Members)> Merge(
        PositionBook borrowers, int rows, JointShocks shocks)
    {
        var clustering = new AccountClustering(borrowers, shocks);
        var groups = clustering.Bisect(rows);
        var isAffordable = (long)borrowers.Accounts.Count * groups.Count <= MaxComparisons;
        for (var pass = 0; pass < RefinementPasses && isAffordable; pass++)
        {
            groups = clustering.Reassign(groups);
        }

        return groups.Select(group =>
            (group.Row with { EffectiveCount = clustering.ComputeEffectiveCount(group) }, group.Members));
    }

    /// <summary>Returns the inverse of the Herfindahl index of a group's debts.</summary>
    private double ComputeEffectiveCount(Group group)
    {
        var index = 0.0;
        foreach (var account in group.Members)
        {
            var share = _debts[account] / group.Debt;
            index += share * share;
        }

        return index > 0 ? Math.Clamp(1 / index, 1, group.Row.Count) : 1;
    }

    private List<Group> Bisect(int rows)
    {
        // The index of a group's first account is unique, so the order of the queue has no ties.
        var queue = new PriorityQueue<Group, (double Error, double Debt, int First)>();
        var single = new List<Group>();
        void Add(Group group)
        {
            if (group.Members.Length == 1)
            {
                single.Add(group);
            }
            else
            {
                queue.Enqueue(group, (-ComputeError(group), -group.Debt, group.Members[0]));
            }
        }

        foreach (var stratum in Enumerable.Range(0, _debts.Length).GroupBy(account => _strata[account]))
        {
            Add(CreateGroup([.. stratum]));
        }

        while (queue.Count + single.Count < rows && queue.TryDequeue(out var worst, out _))
        {
            WorkBudget.Check();
            Split(worst).ForEach(Add);
        }

        return [.. single.Concat(queue.UnorderedItems.Select(item => item.Element)).OrderBy(group => group.Members[0])];
    }

    private List<Group> Split(Group group)
    {
        var sample = group.Members.Length > MaxSampleSize ? CreateGroup(group.Members[..MaxSampleSize]) : group;
        var bit = FindDividingBit(sample);
        var halves = Divide(sample, account => _outcomes[account].IsSet(bit));
        if (halves.Count == 1)
        {
            return SplitByDebt(group);
        }

        for (var pass = 1; pass < RefinementPasses; pass++)
        {
            var refined = DivideByDistance(sample, halves);
            halves = refined.Count == 2 ? refined : halves;
        }

        var result = DivideByDistance(group, halves);
        return result.Count == 2 ? result : Divide(group, account => _outcomes[account].IsSet(bit));
    }

    private List<Group> DivideByDistance(Group group, List<Group> halves)
    {
        ShockOutcomes[] centres = [halves[0].Outcomes, halves[1].Outcomes];
        return Divide(group, account => FindNearest(_outcomes[account], centres, current: 0, candidates: [1]) == 0);
    }

    /// <summary>Splits accounts that no shock distinguishes into the larger and the smaller ones.</summary>
    private List<Group> SplitByDebt(Group group)
    {
        var count = 1;
        var debt = _debts[group.Members[0]];
        while (count < group.Members.Length - 1 && debt < group.Debt / 2)
        {
            debt += _debts[group.Members[count]];
            count++;
        }

        return [CreateGroup(group.Members[..count]), CreateGroup(group.Members[count..])];
    }

    private int FindDividingBit(Group group)
    {
        var centre = group.Outcomes;
        var differingDebt = new double[ShockOutcomes.Bits];
        foreach (var account in group.Members)
        {
            _outcomes[account].AddDifferences(centre, _debts[account], differingDebt);
        }

        return differingDebt.Index().MaxBy(bit => Math.Min(bit.Item, group.Debt - bit.Item)).Index;
    }

    private List<Group> Divide(Group group, Func<int, bool> condition) =>
        [.. group.Members.GroupBy(condition).Select(half => CreateGroup([.. half]))];

    /// <summary>Moves each account to the nearest group of its stratum. Groups that become empty are removed.</summary>
    private List<Group> Reassign(List<Group> groups)
    {
        var members = groups.Select(_ => new List<int>()).ToArray();
        var centres = groups.Select(group => group.Outcomes).ToArray();
        var strata = groups.Select(group => _strata[group.Members[0]]).ToArray();
        foreach (var (current, group) in groups.Index())
        {
            var candidates = Enumerable.Range(0, groups.Count)
                .Where(other => other != current && strata[other] == strata[current]).ToArray();
            foreach (var account in group.Members)
            {
                members[FindNearest(_outcomes[account], centres, current, candidates)].Add(account);
            }
        }

        return [.. members.Where(list => list.Count > 0).Select(list => CreateGroup([.. list.Order()]))];
    }

    private static int FindNearest(
        in ShockOutcomes account, ShockOutcomes[] centres, int current, ReadOnlySpan<int> candidates)
    {
        var nearest = current;
        var shortest = account.ComputeDistance(centres[current]);
        foreach (var candidate in candidates)
        {
            var distance = account.ComputeDistance(centres[candidate], limit: shortest);
            if (distance < shortest)
            {
                nearest = candidate;
                shortest = distance;
            }
        }

        return nearest;
    }

    private Group CreateGroup(int[] members)
    {
        var sum = new AccountSum(_book.Assets.Count);
        var debt = 0.0;
        foreach (var account in members)
        {
            sum.Add(_holdings.AsSpan(_firstHolding[account].._firstHolding[account + 1]));
            debt += _debts[account];
        }

        var row = members.Length == 1 ? _book.Accounts[members[0]] : sum.ToRow();
        return new Group(members, row, debt, ComputeOutcomes(row));
    }

    private double ComputeError(Group group)
    {
        var centre = group.Outcomes;
        var error = 0.0;
        foreach (var account in group.Members)
        {
            error += _debts[account] * _outcomes[account].ComputeDistance(centre);
        }

        return error;
    }

    private ShockOutcomes ComputeOutcomes(BookAccount account)
    {
        _shocks.Evaluate(account, _values);
        return ShockOutcomes.From(_values);
    }

    /// <summary>The state of an account at the book's prices. An insolvent account is always liquidatable.</summary>
    private readonly record struct Stratum(bool IsLiquidatable, bool IsInsolvent, bool HasOwnTerms);

    /// <summary>Accounts, given by their indices in ascending order, and their merged row.</summary>
    private sealed record Group(int[] Members, BookAccount Row, double Debt, ShockOutcomes Outcomes);
}
