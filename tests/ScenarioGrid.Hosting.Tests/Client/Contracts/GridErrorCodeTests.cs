using Microsoft.Extensions.DependencyInjection;
using Orleans.Serialization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests.Client.Contracts;

public sealed class GridErrorCodeTests
{
    private const string FutureCode = "ADDED_IN_A_LATER_VERSION";

    /// <summary>Most texts are derived from the enum's names, so renaming a value would break clients.</summary>
    [Fact]
    public void The_text_of_every_code_is_unchanged()
    {
        string[] expected =
        [
            "UNRECOGNISED", "INTERNAL", "INVALID", "CONFLICT", "NOT_ENDED", "CANCELLED", "BUSY", "UNKNOWN_CAMPAIGN",
            "UNKNOWN_SILO", "UNAUTHENTICATED", "FORBIDDEN", "RATE_LIMITED", "TIMEOUT", "NOT_FOUND",
            "METHOD", "HOST", "ORIGIN", "TOO_LARGE", "TOO_SLOW", "PROTOCOL", "STORE_DOWN", "STORE_LOST",
            "CAMPAIGN_DAMAGED", "TABLE_MISSING", "TABLE_DAMAGED", "RESULTS_DAMAGED", "RESULTS_DIFFER",
            "SCENARIO_FAULT", "STUCK", "NO_ORDER", "LOST_PART", "UNKNOWN_MONITOR", "UNKNOWN_INSTANCE",
            "UNKNOWN_SNAPSHOT",
        ];

        Assert.Equal(expected, Enum.GetValues<GridErrorCode>().Select(code => code.ToText()));
        Assert.Equal(Enum.GetValues<GridErrorCode>(), expected.Select(GridErrorCodeText.Parse));
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task An_HTTP_client_keeps_the_text_and_message_of_an_unknown_code()
    {
        await using var server = await TestApiServer.StartAsync();
        server.Service.Fault = GridException.FromResponse(FutureCode, "details");
        using var client = new HttpCampaignService([server.Address], server.Tokens[Role.Viewer]);

        var error = await Assert.ThrowsAsync<GridException>(() => client.ListAsync(Caller.Local));

        Assert.Equal((GridErrorCode.Unrecognised, FutureCode, "details"), (error.Code, error.CodeText, error.Message));
    }

    [Theory]
    [InlineData("BUSY", GridErrorCode.Busy)]
    [InlineData(FutureCode, GridErrorCode.Unrecognised)]
    public void A_code_survives_Orleans_serialisation(string text, GridErrorCode code)
    {
        using var services = new ServiceCollection().AddSerializer().BuildServiceProvider();
        var serializer = services.GetRequiredService<Serializer>();

        var bytes = serializer.SerializeToArray(GridException.FromResponse(text, "details"));
        var error = serializer.Deserialize<GridException>(bytes)!;

        Assert.Equal((code, text, "details"), (error.Code, error.CodeText, error.Message));
    }
}
