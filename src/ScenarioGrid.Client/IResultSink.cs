using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Client;

/// <summary>The destination of the results that <see cref="CampaignClient"/> collects for one campaign.</summary>
public interface IResultSink
{
    /// <summary>Number of cells that have a result.</summary>
    long Count { get; }

    /// <summary>Returns true if the sink already has final results for all cells of a shard.</summary>
    bool IsSettled(int shard);

    /// <summary>Adds results. A later result of a cell replaces an earlier one.</summary>
    void Add(IReadOnlyList<CellResult> results);

    /// <summary>
    /// Computes the result hash, in lower-case hexadecimal: the SHA-256 of the results in cell order, each serialised
    /// without its error text (<see cref="CellResult.ToCanonicalBytes"/>).
    /// </summary>
    string ComputeHash();

    /// <summary>Receives the campaign's status before the results that belong to it.</summary>
    void Observe(CampaignStatus status)
    {
    }
}
