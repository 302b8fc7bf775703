using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>Operators whose stake secures several services at once: what it takes to attack some, and what falls after
/// a first loss.</summary>
/// <remarks>
/// <para>A group B of operators can attack the services A in which it has at least a share alpha of the stake; it gains
/// where the value of A is above the stake of B. All groups are tried, so operators are few.</para>
/// <code>
/// buffer  = min over B of stake(B) / value(A) - 1
/// cascade   the group that gains most attacks, loses its stake, and so on until none gains
/// bound   = (1 + 1/buffer) first loss                       no cascade loses more of the stake
/// </code>
/// <para>Source: Durvasula and Roughgarden, "Robust restaking networks", arXiv:2407.21785.</para>
/// </remarks>
/// <param name="stakes">Stake of each operator, in units of all of it.</param>
/// <param name="services">Value of each service, in units of all of it; the share that attacks it; who runs it.</param>
public sealed class RestakingGraph(double[] stakes, (double Value, double Threshold, int Operators)[] services)
{
    /// <summary>Most operators.</summary>
    public const int OperatorsMost = 12;

    /// <summary>Least stake for each unit of value that it takes to attack: above the value of all over the stake of
    /// all no group gains.</summary>
    public double Cheapest { get; } = FindCheapest(stakes, services);

    /// <summary>Largest share of the stake that a cascade can lose after a first loss.</summary>
    public static Vec Bound(Vec buffer, double firstLoss) =>
        Vec.Select(buffer > 0, Vec.Min((1 + 1 / Vec.Max(buffer, 1e-12)) * firstLoss, 1), 1);

    /// <summary>Lets the groups that gain attack, one after another.</summary>
    /// <param name="lost">Operators who lost their stake at first.</param>
    /// <param name="value">Value of all services over the stake of all operators.</param>
    /// <returns>Share of the stake that is lost in the end, the first loss included, and of the value.</returns>
    public (double Stake, double Value) Cascade(int lost, double value)
    {
        var fallen = 0;
        while (Best(lost, fallen, value) is var (group, attacked) && group != 0)
        {
            (lost, fallen) = (lost | group, fallen | attacked);
        }

        var taken = 0.0;
        for (var service = 0; service < services.Length; service++)
        {
            taken += (fallen >> service & 1) * services[service].Value;
        }

        return (StakeOf(stakes, lost), Math.Min(taken, 1));
    }

    /// <summary>The group that gains most, and what it attacks; nobody where none gains.</summary>
    private (int Group, int Attacked) Best(int lost, int fallen, double value)
    {
        var (best, most) = ((0, 0), 1e-12);
        for (var group = 1; group < 1 << stakes.Length; group++)
        {
            if ((group & lost) == 0)
            {
                var (attacked, taken) = Reach(stakes, services, group, lost, fallen);
                var gain = taken * value - StakeOf(stakes, group);
                (best, most) = gain > most ? ((group, attacked), gain) : (best, most);
            }
        }

        return best;
    }

    private static double FindCheapest(
        double[] stakes, (double Value, double Threshold, int Operators)[] services)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(stakes.Length, OperatorsMost);
        var cheapest = double.PositiveInfinity;
        for (var group = 1; group < 1 << stakes.Length; group++)
        {
            var (_, taken) = Reach(stakes, services, group, 0, 0);
            cheapest = taken > 0 ? Math.Min(cheapest, StakeOf(stakes, group) / taken) : cheapest;
        }

        return cheapest;
    }

    /// <summary>All services that a group can attack while others are lost.</summary>
    private static (int Attacked, double Taken) Reach(double[] stakes,
        (double Value, double Threshold, int Operators)[] services, int group, int lost, int fallen)
    {
        var (attacked, taken) = (0, 0.0);
        for (var service = 0; service < services.Length; service++)
        {
            var (worth, threshold, operators) = services[service];
            var left = operators & ~lost;
            var isOpen = (fallen >> service & 1) == 0 && (group & left) != 0;
            if (isOpen && StakeOf(stakes, group & left) >= threshold * StakeOf(stakes, left) * (1 - 1e-12))
            {
                (attacked, taken) = (attacked | 1 << service, taken + worth);
            }
        }

        return (attacked, taken);
    }

    private static double StakeOf(double[] stakes, int group)
    {
        var sum = 0.0;
        for (; group != 0; group &= group - 1)
        {
            sum += stakes[BitOperations.TrailingZeroCount(group)];
        }

        return sum;
    }
}
