using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.PoisonSilo;

/// <summary>
/// A command that reads every stored result of a campaign through the HTTP API and prints one line for each.
/// </summary>
/// <remarks>
/// Fault tests use the output to count lost and duplicated cells without relying on the job store's counters.
/// </remarks>
internal static class Rows
{
    /// <summary>Prints "CELL HASH ERROR" for every result, then prints "shards S rows R" to standard error.</summary>
    /// <param name="url">Address of a silo.</param>
    /// <param name="tokenFile">File with the bearer token.</param>
    /// <param name="campaign">Id of the campaign.</param>
    public static async Task<int> Print(string url, string tokenFile, string campaign)
    {
        using var http = new HttpClient { BaseAddress = new Uri(url), Timeout = TimeSpan.FromSeconds(10) };
        http.DefaultRequestHeaders.Authorization = new("Bearer", await File.ReadAllTextAsync(tokenFile));
        var status = JsonSerializer.Deserialize<JsonElement>(await Get(http, $"/api/v1/campaigns/{campaign}"));
        var shards = Shard.CountShards(status.GetProperty("cells").GetInt64());
        var rows = 0;
        for (var shard = 0; shard < shards; shard++)
        {
            for (long from = 0; ;)
            {
                var page = ShardPageFormat.Read(
                    await Get(http, $"/api/v1/campaigns/{campaign}/results?shard={shard}&from={from}"));
                foreach (var result in page.Batches.SelectMany(PackedResults.Read))
                {
                    rows++;
                    Console.WriteLine(string.Create(
                        CultureInfo.InvariantCulture, $"{result.Cell} {ComputeHash(result)} {result.Error}"));
                }

                if (page.Next == from)
                {
                    break;
                }

                from = page.Next;
            }
        }

        await Console.Error.WriteLineAsync($"shards {shards} rows {rows}");
        return 0;
    }

    private static string ComputeHash(CellResult result) =>
        Convert.ToHexStringLower(SHA256.HashData(result.ToCanonicalBytes()))[..16];

    private static Task<byte[]> Get(HttpClient http, string path) =>
        http.GetByteArrayAsync(new Uri(path, UriKind.Relative));
}
