using ScenarioGrid.Client.Redis;
using StackExchange.Redis;

namespace ScenarioGrid.Hosting.Tests.Client.Redis;

public class RedisOptionsTests
{
    [Fact]
    public void The_values_in_the_connection_string_are_kept()
    {
        var options = RedisOptions.Parse("redis.internal:6380,user=grid,password=secret,ssl=true");
        Assert.Equal("redis.internal:6380", Assert.Single(options.EndPoints).ToString()!.Split('/')[^1]);
        Assert.Equal(("grid", "secret", true), (options.User, options.Password, options.Ssl));
    }

    [Fact]
    public void The_password_in_the_connection_string_is_used_if_there_is_no_password_file() =>
        Assert.Equal("text", RedisOptions.Parse("redis:6379,password=text").Password);

    [Fact]
    public void Connecting_never_aborts_and_operations_time_out_within_5_seconds()
    {
        var options = RedisOptions.Parse("redis:6379,abortConnect=true,asyncTimeout=60000");
        Assert.False(options.AbortOnConnectFail);
        Assert.InRange(options.AsyncTimeout + options.HeartbeatInterval.TotalMilliseconds, 1000, 5000);
    }

    [Fact]
    public void A_lost_connection_is_retried_within_5_seconds_however_long_the_outage()
    {
        var policy = RedisOptions.Parse("redis:6379").ReconnectRetryPolicy;

        Assert.All([1, 10, 1000], attempt => Assert.True(policy.ShouldRetry(attempt, 5000)));
    }

    [Theory]
    [InlineData("")]
    [InlineData("user=grid")]
    [InlineData("redis:6379,nonsense=1")]
    public void A_connection_string_without_a_host_or_with_an_unknown_option_is_rejected(string text) =>
        Assert.Throws<ArgumentException>(() => RedisOptions.Parse(text));

    [Fact]
    public async Task The_formatted_address_contains_no_secret()
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(
            RedisOptions.Parse("localhost:1,user=grid,password=canary"));
        Assert.Equal("localhost:1", RedisOptions.FormatAddress(redis));
    }
}
