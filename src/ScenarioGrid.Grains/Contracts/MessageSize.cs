using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Grains.Contracts;

/// <summary>The bounds on the size of the messages between silos.</summary>
public static class MessageSize
{
    /// <summary>The size of the largest message that a silo sends or accepts, in bytes.</summary>
    public const int MaxBytes = 8 << 20;

    /// <summary>The size of the items that are sent together. It leaves ample room for their encoding.</summary>
    internal const int BatchBytes = 2 << 20;

    /// <summary>The size of the largest item that cannot be divided. It leaves room for its message.</summary>
    private const int MaxItemBytes = 7 << 20;

    /// <summary>Returns an error with a remedy if a campaign needs a message that is too large, or else null.</summary>
    /// <remarks>A client reads the result of a cell in one message, and partitions exchange a phase in one.</remarks>
    internal static string? Check(ScenarioPlan plan, bool isPartitioned)
    {
        static string Describe(string subject, long bytes) => FormattableString.Invariant(
            $"MESSAGE_SIZE: {subject} {bytes / 1048576.0:0.0} MiB, but the maximum is {MaxItemBytes >> 20} MiB");

        var campaign = plan.Campaign;
        var criteria = campaign.CriterionStatistics().Count;
        var resultBytes = CellResult.GetByteCount(
            campaign.Measures.Count * campaign.Statistics.Count, campaign.StressCases.All.Count, criteria, criteria);
        if (resultBytes > MaxItemBytes)
        {
            return $"{Describe("on a cluster, the result of a configuration has", resultBytes)}; list the measures to "
                + "keep under 'store', or use fewer limits or stress cases";
        }

        return isPartitioned && ScenarioPartition.EstimateMessageBytes(plan) is > MaxItemBytes and var bytes
            ? $"{Describe("the partitions exchange", bytes)}; use a smaller --block, list the measures to keep under "
                + "'store', or do not partition the scenario"
            : null;
    }

    /// <summary>Returns the first items that fit into a batch, or the first item alone if it is larger.</summary>
    internal static T[] TakeFitting<T>(IEnumerable<T> items, Func<T, int> getBytes)
    {
        var bytes = 0L;
        return [.. items.TakeWhile((item, index) => (bytes += getBytes(item)) <= BatchBytes || index == 0)];
    }
}
