using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Hosting.Tests.Web.Api;

namespace ScenarioGrid.Hosting.Tests.Client.Contracts;

public class ShardPageFormatTests
{
    [Fact]
    public void A_page_survives_a_round_trip() =>
        Gen.Select(Gen.Byte.Array[0, 40].Array[0, 6], Gen.Long, Gen.Bool).Sample((batches, next, isComplete) =>
        {
            var read = ShardPageFormat.Read(ShardPageFormat.Write(new(batches, next, isComplete)));
            Assert.Equal(batches, read.Batches);
            Assert.Equal((next, isComplete), (read.Next, read.IsComplete));
        });

    [Fact]
    public void The_bytes_are_little_endian_in_the_documented_order() =>
        Assert.Equal(
            [2, 1, 0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 1, 0, 0, 0, 9, 0, 0, 0, 0],
            ShardPageFormat.Write(new([[9], []], 258, true)));

    [Fact]
    public void A_truncated_or_corrupt_page_is_rejected()
    {
        var whole = ShardPageFormat.Write(new([[1, 2, 3], [], [4]], 7, false));
        for (var length = 0; length < whole.Length; length++)
        {
            Assert.Throws<FormatException>(() => ShardPageFormat.Read(whole.AsSpan(0, length)));
        }

        Assert.Throws<FormatException>(() => ShardPageFormat.Read([.. whole, 0]));
        whole[12] = 0xff;
        Assert.Throws<FormatException>(() => ShardPageFormat.Read(whole));
    }

    [Fact]
    public async Task The_API_returns_the_page_for_a_shard_and_position()
    {
        await using var server = await TestApiServer.StartAsync();
        using var client = server.CreateClient(Role.Viewer);
        using var response = await client.GetAsync("/api/v1/campaigns/mine/results?shard=5&from=10");
        Assert.Equal("application/octet-stream", response.Content.Headers.ContentType!.MediaType);
        var page = ShardPageFormat.Read(await response.Content.ReadAsByteArrayAsync());
        Assert.Equal((13, true), (page.Next, page.IsComplete));
        Assert.Equal([[1, 2, 3], [], [5]], page.Batches);
        using var wrong = await client.GetAsync("/api/v1/campaigns/mine/results?shard=-1");
        Assert.Equal(400, (int)wrong.StatusCode);
    }
}
