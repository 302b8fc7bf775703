using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Tests.Engine.Diagnostics;

public class BoundedFileTests
{
    [Fact]
    public void A_file_is_read_up_to_the_limit_and_rejected_above_it()
    {
        var path = typeof(BoundedFile).Assembly.Location;
        var content = File.ReadAllBytes(path);

        Assert.Equal(content, BoundedFile.ReadAllBytes(path, content.Length));
        Assert.Equal(content, BoundedFile.ReadToLength(path));
        Assert.Throws<IOException>(() => BoundedFile.ReadAllBytes(path, content.Length - 1));
    }

    [SkippableFact]
    public void Reading_an_endless_device_terminates()
    {
        Skip.IfNot(File.Exists("/dev/zero"));

        Assert.Throws<IOException>(() => BoundedFile.ReadAllText("/dev/zero"));
        Assert.Empty(BoundedFile.ReadToLength("/dev/zero"));
    }
}
