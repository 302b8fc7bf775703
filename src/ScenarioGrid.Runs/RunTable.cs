using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Runs;

/// <summary>A table of input data, as recorded in a run's manifest.</summary>
/// <param name="Hash">The SHA-256 of the table, which is also its file name in the folder <c>tables</c>.</param>
/// <param name="Content">The type of data, such as "book of positions".</param>
/// <param name="UsedBy">The keys that refer to the table, such as "aave.positions".</param>
/// <param name="Files">The names of the files from which the table was made.</param>
public sealed record RunTable(string Hash, string Content, IReadOnlyList<string> UsedBy, IReadOnlyList<string> Files)
{
    /// <summary>Lists the tables of a campaign, or returns null if it has none.</summary>
    /// <param name="inputs">The campaign's text and tables.</param>
    /// <param name="campaign">The campaign, or null if this version cannot bind it.</param>
    internal static RunTable[]? List(RunInputs inputs, Campaign? campaign) => inputs.Tables.All.Count == 0
        ? null
        : [.. inputs.Tables.All.Select(table => Create(inputs.Text, campaign, table.Hash))];

    private static RunTable Create(string text, Campaign? campaign, string hash)
    {
        var uses = campaign?.Inputs.Where(input => input.Hash == hash).ToList() ?? [];
        var content = uses.FirstOrDefault()?.Summary.Content ?? (campaign is null ? "unknown" : "unused");
        return new RunTable(hash, content, [.. uses.Select(use => use.Name)], TableSources.Find(text, hash));
    }
}
