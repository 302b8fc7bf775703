using ScenarioGrid.Engine.Network;

namespace ScenarioGrid.Tests.Engine.Network;

public class HttpHandlersTests
{
    [Theory]
    [InlineData("127.0.0.2", true)]
    [InlineData("[::1]", true)]
    [InlineData("[::ffff:127.0.0.1]", true)]
    [InlineData("0.0.0.0", true)]
    [InlineData("[::]", true)]
    [InlineData("LocalHost.", true)]
    [InlineData("grid.localhost", true)]
    [InlineData("localhost.example", false)]
    [InlineData("notlocalhost", false)]
    [InlineData("192.0.2.1", false)]
    public void Every_spelling_of_loopback_is_recognised(string host, bool expected) =>
        Assert.Equal(expected, HttpHandlers.IsLoopback(new Uri($"http://{host}:8080")));
}
