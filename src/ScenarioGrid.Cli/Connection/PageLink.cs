using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Remote;

namespace ScenarioGrid.Cli.Connection;

/// <summary>The printed URL of a page of a cluster.</summary>
internal static class PageLink
{
    /// <summary>Prints the URL. For a local cluster, whose user has never seen its token, it logs in one browser.
    /// </summary>
    /// <param name="address">The cluster.</param>
    /// <param name="page">The path of the page.</param>
    /// <param name="terminal">Receives the line.</param>
    public static async Task PrintAsync(HttpAddress address, string page, Terminal terminal)
    {
        var site = address.Urls[0].GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped).TrimEnd('/');
        var secret = LocalCluster.ReadToken(address) is { } token ? await CreateSecretAsync(address, token) : null;
        terminal.WriteMessage($"in a browser: {site}{page}{(secret is null ? "" : $"?secret={secret}")}");
    }

    private static async Task<string?> CreateSecretAsync(HttpAddress address, string token)
    {
        using var silo = new HttpCampaignService([address.Urls[0]], token);
        try
        {
            return await silo.CreateLoginSecretAsync();
        }
        catch (LostConnectionException)
        {
            // The command goes on with the other silos. The page then asks for the token.
            return null;
        }
    }
}
