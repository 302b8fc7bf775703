using System.Numerics;

namespace ScenarioGrid.Models.Formulas.Security;

/// <summary>
/// A restaking network, in which each operator's stake secures several services. It gives the cost of an attack and the
/// cascade of attacks after an initial loss of stake.
/// </summary>
/// <remarks>
/// <para>
/// A group of operators can attack each service in which it holds at least the service's threshold share of the stake.
/// The attack is profitable if the value of these services exceeds the group's stake. In a cascade, the most profitable
/// group attacks and loses its stake, repeatedly, until no attack is profitable. All groups are enumerated, so the
/// number of operators must be small. Sets of operators and services are bit masks.
/// </para>
/// <code>
/// buffer                     = (minimum over groups of stake / attackable value) - 1
/// bound on the cascade's loss = (1 + 1 / buffer) * initialLoss
/// </code>
/// <para>Source: Durvasula and Roughgarden, "Robust restaking networks", arXiv:2407.21785.</para>
/// </remarks>
/// <param name="stakes">Stake of each operator, as a share of the total stake.</param>
/// <param name="services">The services that the operators secure.</param>
internal sealed class RestakingGraph(double[] stakes, RestakedService[] services)
{
    /// <summary>Maximum number of operators.</summary>
    public const int MaxOperators = 12;

    /// <summary>
    /// Lowest ratio of attacking stake to value captured, over all groups. No attack is profitable if this exceeds the
    /// total value divided by the total stake.
    /// </summary>
    public double MinAttackCostRatio { get; } = ListCoalitions(stakes, services)
        .Select(coalition => coalition.CostRatio).DefaultIfEmpty(double.PositiveInfinity).Min();

    /// <summary>
    /// Returns the group with the lowest ratio of stake to value captured among those that can attack a number of
    /// services. Of groups with the same ratio, it returns the one with the least stake.
    /// </summary>
    public Coalition FindCheapestCoalition(int minServices)
    {
        var able = ListCoalitions(stakes, services).Where(coalition => coalition.Services >= minServices).ToList();
        var maxRatio = able.Min(coalition => coalition.CostRatio) * (1 + 1e-12);
        return able.Where(coalition => coalition.CostRatio <= maxRatio).MinBy(coalition => coalition.Stake);
    }

    /// <summary>Returns an upper bound on the share of the stake lost in a cascade after an initial loss.</summary>
    public static Vec CascadeLossBound(Vec buffer, double initialLoss) =>
        Vec.Select(buffer > 0, Vec.Min((1 + 1 / Vec.Max(buffer, 1e-12)) * initialLoss, 1), 1);

    /// <summary>Runs the cascade, in which groups attack one after another while an attack is profitable.</summary>
    /// <param name="lost">Bit mask of the operators that lose their stake initially.</param>
    /// <param name="value">Total value of the services divided by the total stake.</param>
    /// <returns>The share of the stake lost, including the initial loss, and the share of the value lost.</returns>
    public (double Stake, double Value) Cascade(int lost, double value)
    {
        var compromised = 0;
        while (FindBestAttack(lost, compromised, value) is var (group, attacked) && group != 0)
        {
            lost = lost | group;
            compromised = compromised | attacked;
        }

        var capturedValue = 0.0;
        for (var service = 0; service < services.Length; service++)
        {
            capturedValue += (compromised >> service & 1) * services[service].Value;
        }

        return (StakeOf(stakes, lost), Math.Min(capturedValue, 1));
    }

    /// <summary>
    /// Returns the most profitable group and the services that it attacks, or an empty group if no attack is
    /// profitable.
    /// </summary>
    private (int Group, int Attacked) FindBestAttack(int lost, int compromised, double value)
    {
        var best = (0, 0);
        var maxGain = 1e-12;
        for (var group = 1; group < 1 << stakes.Length; group++)
        {
            if ((group & lost) == 0)
            {
                var (attacked, capturedValue) = FindAttackable(stakes, services, group, lost, compromised);
                var gain = capturedValue * value - StakeOf(stakes, group);
                (best, maxGain) = gain > maxGain ? ((group, attacked), gain) : (best, maxGain);
            }
        }

        return best;
    }

    /// <summary>Returns every group that can capture some value.</summary>
    private static IEnumerable<Coalition> ListCoalitions(double[] stakes, RestakedService[] services)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(stakes.Length, MaxOperators);
        for (var group = 1; group < 1 << stakes.Length; group++)
        {
            var (attacked, capturedValue) = FindAttackable(stakes, services, group, 0, 0);
            if (capturedValue > 0)
            {
                var stake = StakeOf(stakes, group);
                yield return new(int.PopCount(group), int.PopCount(attacked), stake, stake / capturedValue);
            }
        }
    }

    /// <summary>
    /// Returns the services that a group can attack, and their value, given the operators and services already lost.
    /// </summary>
    private static (int Attacked, double Taken) FindAttackable(
        double[] stakes, RestakedService[] services, int group, int lost, int compromised)
    {
        var attacked = 0;
        var capturedValue = 0.0;
        for (var service = 0; service < services.Length; service++)
        {
            var (serviceValue, threshold, operators) = services[service];
            var remaining = operators & ~lost;
            var isOpen = (compromised >> service & 1) == 0 && (group & remaining) != 0;
            if (isOpen && StakeOf(stakes, group & remaining) >= threshold * StakeOf(stakes, remaining) * (1 - 1e-12))
            {
                attacked = attacked | 1 << service;
                capturedValue = capturedValue + serviceValue;
            }
        }

        return (attacked, capturedValue);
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

/// <summary>A group of operators in a <see cref="RestakingGraph"/> that attack together.</summary>
/// <param name="Operators">Number of operators.</param>
/// <param name="Services">Number of services that they can attack.</param>
/// <param name="Stake">Their share of the total stake.</param>
/// <param name="CostRatio">That share divided by the share of the total value that they capture.</param>
internal readonly record struct Coalition(int Operators, int Services, double Stake, double CostRatio);

/// <summary>A service in a <see cref="RestakingGraph"/>.</summary>
/// <param name="Value">Value of the service, as a share of the total value of all services.</param>
/// <param name="Threshold">Share of the service's stake that is needed to attack it.</param>
/// <param name="Operators">Bit mask of the operators that secure the service.</param>
internal readonly record struct RestakedService(double Value, double Threshold, int Operators);
