using System.Text.Json;
using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests of the JSON names in the job store, which must not change in a rolling upgrade.</summary>
public sealed class StoredRecordTests
{
    [Fact]
    public void A_stored_submission_keeps_its_options()
    {
        const string stored = """{"Text":"a: b","BlockPaths":64,"IsPartitioned":true,"Priority":2,"Id":"mine"}""";

        var submission = JsonSerializer.Deserialize<CampaignSubmission>(stored);

        Assert.Equal(new CampaignSubmission("a: b", 64, true, Priority.High, "mine"), submission);
    }
}
