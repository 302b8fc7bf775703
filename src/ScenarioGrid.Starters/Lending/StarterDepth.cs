using static ScenarioGrid.Engine.Yaml.YamlText;
using static ScenarioGrid.Starters.StarterYaml;

namespace ScenarioGrid.Starters.Lending;

/// <summary>The depth that the user gives for a price factor of a <see cref="StarterCampaign"/>.</summary>
public sealed record StarterDepth
{
    /// <summary>The depth at 2 % in dollars. It applies if there is no <see cref="File"/>.</summary>
    public double At2Percent { get; init; }

    /// <summary>The file of quotes, or null.</summary>
    public string? File { get; init; }

    /// <summary>True if the file gives only the tokens sold, so that the book's price must value them.</summary>
    public bool NeedsPrice { get; init; }

    /// <summary>The tokens that select the rows of the file, or null for all rows.</summary>
    public (string Sell, string Buy)? Pair { get; init; }

    /// <summary>Returns the key of a venue that states this depth.</summary>
    /// <param name="tokenPrice">The dollar price of the token that is sold.</param>
    internal string Format(double tokenPrice)
    {
        var rows = Pair is { } pair ? $", sell: {Quote(pair.Sell)}, buy: {Quote(pair.Buy)}" : "";
        var price = NeedsPrice ? $", price: {ExactDollars(tokenPrice)}" : "";
        return File is { } file
            ? $"depth: {{file: {Quote(file)}{rows}{price}}}"
            : $"depthAt2Percent: {ExactDollars(At2Percent)}";
    }
}
