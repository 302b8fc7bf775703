using ScenarioGrid.Cli.Tests.Cluster;

namespace ScenarioGrid.Cli.Tests.Commands;

public class CheckCommandTests
{
    [Theory]
    [InlineData("lending", "G=1", Exit.Threshold)]
    [InlineData("bridge", "C=2", Exit.Ok)]
    public async Task A_cluster_is_asked_until_it_has_looked_and_the_answer_is_the_same(
        string model, string constant, int exit)
    {
        await using var cluster = await FakeCluster.Start();
        string[] command = ["check", Repository.Path("models", $"{model}.yaml"), "--set", constant, "-o", "json"];

        var there = (await ConsoleRun.Of([.. command, "--cluster", cluster.Address])).Expect(exit);

        Assert.Equal(["SubmitCheck", "PollCheck", "PollCheck"], cluster.Front.Calls);
        Assert.Equal((await ConsoleRun.Of(command)).Expect(exit).Out, there.Out);
    }
}
